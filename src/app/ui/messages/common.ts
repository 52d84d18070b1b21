import { messages } from '#i18n/messages';

/** Texts that several features share, and the errors for chunks that could not be loaded. */
export const common = messages('common', {
  chunkLoadFailed:
    'A part of the page could not be loaded. The site may have been updated, or you may be offline. Reload the page.',
  reload: 'Reload',
  restOnceYouPredict: 'Answer the question under the stage to see the rest.',
  cancel: 'Cancel',
  close: 'Close',
  legend: 'Legend',
  endOfStepLabel: 'By the end of this step:',
});
