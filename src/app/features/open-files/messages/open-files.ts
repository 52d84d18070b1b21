import { messages } from '#i18n/messages';

/** Opening files. Why a file cannot be opened is in files/messages. */
export const openFiles = messages('open-files', {
  dropHint: 'Drop a run, a lesson, a talk, saved work or Kafka logs',
  notLoaded:
    'The file reader could not be loaded. The site may have been updated, or you may be offline. Reload the page.',
});
