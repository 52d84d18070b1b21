import { messages } from '#i18n/messages';

/** The Config panel. */
export const configuration = messages('configuration', {
  acksOfCommands: 'acks of the produce commands',
  myRun: 'My run',
  settingsNote: 'Changing the settings starts a new run. The current run is kept.',
  replayCommands: 'Replay the same commands',
  wholeRunField: 'Run',
  startRunButton: 'Start a run with these settings',
  backgroundTrafficSuffix: ', with background traffic',
});
