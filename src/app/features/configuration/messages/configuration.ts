import { messages } from '../../../../i18n/messages';

/** The Config panel. */
export const configuration = messages('configuration', {
  myRun: 'My run',
  aRunKeepsIts:
    'A run keeps its settings. Change them here and start another run: nothing of this one is lost.',
  giveTheSameCommands: 'Give the same commands again',
  theRun: 'the run',
  startARunWith: 'Start a run with these settings',
  routineShown: ', routine shown',
});
