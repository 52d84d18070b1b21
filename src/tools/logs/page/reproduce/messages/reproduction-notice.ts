import { messages } from '#i18n/messages';

/** The notice above a run that was made from logs. */
export const reproductionNotice = messages('reproduction-notice', {
  backLink: 'Back to your logs',
});
