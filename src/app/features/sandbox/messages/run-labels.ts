import { messages, type Value } from '#i18n/messages';

/** The titles of new runs, and the notice on a branch. */
export const runLabels = messages('run-labels', {
  newClusterTitle: 'Sandbox, a whole cluster',
  newRunTitle: (model: Value) => `Sandbox, ${model}`,
  branchOfLesson: 'You are on your own branch. The lesson is unchanged.',
  branchOfRun: 'You are on a branch. The original run is unchanged.',
  backToLesson: 'Back to the lesson',
  backToRun: 'Back to the original run',
});
