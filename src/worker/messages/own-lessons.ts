import { messages, type Value } from '#i18n/messages';

export const ownLessons = messages('own-lessons', {
  theLesson: 'the lesson',
  problemAtLine: (file: Value, line: Value, problem: Value) => `${file}, line ${line}: ${problem}`,
  problemInField: (file: Value, field: Value, problem: Value) => `${file}, ${field}: ${problem}`,
  neverCame: 'The event that this line waits for never comes.',
  waitAdvice: 'An event before this line does not count. To wait longer, add limit=5min.',
  solutionAdvice:
    'The solution does not reach the goal, or the goal is reached without it. The challenge starts from the last step, unless “from:” names another step’s label.',
  expectAdvice:
    'An expect is checked after its block’s last command, so start a new step to check earlier.',
  copyTitle: (title: Value) => `${title} (copy)`,
  startName: 'Start',
  startCaption: 'The cluster starts.',
  tooManyCommands: (count: Value, limit: Value) =>
    `This run has ${count} commands, and a lesson can have at most ${limit}.`,
  branchEarlier: 'Start a branch earlier in the run, and turn that branch into a lesson.',
  proposingSteps: 'Proposing steps…',
  acknowledgedName: 'Write is acknowledged',
  timeName: (time: Value) => `At ${time}`,
  findingSolution: 'Checking that the challenge can be solved…',
  task: 'Bring the cluster into this state.',
  success: 'The cluster has reached the goal.',
  goalBeforeStart:
    'The goal must come after the start of the challenge. Move the playhead to a later moment.',
  goalAlreadyMet:
    'A learner would need no move to get these leaders and ISRs. Move the playhead to where a command has changed one, or choose another start.',
  goalOutOfReach: (most: Value) =>
    `A learner cannot reach this state with up to ${most} of the lesson’s commands. It may pass too quickly, or depend on timing. Choose a state that lasts, or another start.`,
});
