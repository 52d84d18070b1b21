import { messages } from '#i18n/messages';

/** Setting, doing, handing in and grading homework. */
export const homework = messages('homework', {
  setHeading: 'Set homework',
  setText:
    'Choose drills and challenges, and send the link to your class. Each student gets their own variants of the drills, a new one for each attempt, and hands in one link. Challenges are the same for everyone.',
  trust:
    'Verdicts are recomputed by replay. Attempts and hints are self-reported, and a determined student can read the answer out of a static page.',
  title: 'Title',
  drills: 'Drills',
  challenges: 'Course challenges',
  drill: 'Drill',
  challenge: 'Challenge',
  classLink: 'The link for your class',
  thisComputer:
    'The link opens only on this computer, so your students cannot use it. Put isrscope on a web server that they can reach, and set the homework there.',
  privateNetwork:
    'The link points to a private network, so it opens only inside that network. If your students work elsewhere, set the homework on a public copy of isrscope.',
  chooseTasks: 'Choose at least one task to get the link.',
  copy: 'Copy the link',
  copied: 'The link is copied.',
  notCopied: 'The browser did not allow copying. Select the link, and copy it yourself.',
  gradeLink: 'Grade the links that were handed in',

  loading: 'Loading your work…',
  nameLabel: 'Your name, as your teacher knows it',
  nameText: 'Your name determines which variants you get. Work is saved separately for each name.',
  begin: 'Begin',
  workingAs: (name: string) => `Working as ${name}.`,
  changeName: 'Change the name',
  notBegun: 'Not started',
  begun: 'Started',
  diagnosedOnly: 'Not solved: the diagnosis is right, but the repair did not pass',
  unknownTask: 'This page does not have this task. Reload it, or ask your teacher.',
  handIn: 'The link to hand in',
  handInText:
    'It holds your name and your solution or last attempt for each task, so copy it when you have finished.',
  unsaved:
    'This browser is not saving your work. Copy the link to hand in before you reload or close this tab.',
  back: 'Back to the homework',
  challengeCounts: 'This lesson’s challenge is part of your homework.',
  challengeSolved: 'Solved. The link to hand in now includes it.',
  tooManyMoves: 'This attempt is too long to hand in. Choose “Try again”.',

  checking: 'Replaying…',
  yes: '✓ Solved',
  no: '✗ Not solved',
  damaged: 'Damaged: it cannot be replayed',
  'wrong-name': 'Wrong name: it was done under another name',
  answer: (answer: string) => `Answer: ${answer}`,
  noAnswer: 'No answer was given.',
  watch: 'Watch the replay',
  allTasks: 'All tasks',
});
