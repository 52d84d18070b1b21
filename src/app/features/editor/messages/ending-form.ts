import { messages, type Value } from '#i18n/messages';

/** The end of a lesson, in the lesson editor. */
export const endingForm = messages('ending-form', {
  endingTab: 'Ending',
  playsOn: 'The run continues after the last step, without captions.',
  endAtLastStep: 'End the lesson at its last step',
  restIsKept: 'The lesson ends here. The rest of your run is saved, and is not played.',
  restoreRest: 'Restore the rest of the run',
  takeawayLabel: 'Takeaway',
  takeawayPlaceholder: 'What should the learner remember?',
  challengeHeading: 'Challenge',
  challengeHint:
    'Move the playhead to the state that the learner must reach. The editor checks that the lesson’s own commands get there.',
  newGoalHeading: 'Another goal',
  newGoalHint: 'A new goal also replaces the solution.',
  stateLabel: 'State to reach',
  atPlayhead: 'At the playhead',
  startLabel: 'Start from',
  nearestStart: 'Automatic',
  stepOption: (name: Value, time: Value) => `${name} (${time})`,
  makeGoal: 'Make this state the goal',
  goal: (goal: Value) => `Goal: ${goal}.`,
  startsAt: (step: Value) => `The learner starts at the step “${step}”.`,
  taskLabel: 'Task',
  hintLabel: 'Solution, shown on request',
  successLabel: 'Text after solving',
  removeChallenge: 'Remove the challenge',
});
