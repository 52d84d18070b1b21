import { messages, type Value } from '../../../../i18n/messages';

/** The list of scenarios, exercises and runs. */
export const list = messages('list', {
  begun: 'begun',
  finished: 'finished',
  notOpened: 'not opened',
  ofFinished: (done: Value, count: Value) => `${done} of ${count} finished`,
  of: (done: Value, count: Value) => `${done} of ${count}`,
  progressIn: (title: Value) => `Progress in ${title}`,
  progressStaysInThis: 'Progress stays in this browser',
  exercises: 'Exercises',
  notSolvedYet: 'not solved yet',
  solved: 'solved',
  myRuns: 'My runs',
  steps: (steps: Value) => `${steps} steps`,
  saveAsAFile: (title: Value) => `Save ${title} as a file`,
  saveAsAFile2: 'Save as a file',
  delete: (title: Value) => `Delete ${title}`,
  delete2: 'Delete',
  giveACommandIt: 'Open the sandbox, or act on a lesson’s stage, to start a run of your own.',
  openARunFile: 'Open a run file',
});
