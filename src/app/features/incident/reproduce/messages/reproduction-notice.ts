import { messages } from '../../../../../i18n/messages';

/** The notice above a run that was made from logs. */
export const reproductionNotice = messages('reproduction-notice', {
  label: 'One possible history.',
  explanation:
    'The leaders and ISRs come from your logs. The rest is simulated, and times are shortened.',
  backLink: 'Back to your logs',
});
