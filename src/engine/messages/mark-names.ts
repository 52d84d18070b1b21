import { messages } from '#i18n/messages';

/** The marks that are worth a label on the timeline, and can name a step. */
export const markNames = messages('mark-names', {
  leaderless: 'No leader',
  elected: 'Election',
  zoneFailed: 'Zone fails',
  crashed: 'Crash',
  lost: 'Record lost',
  truncated: 'Truncation',
  isrShrank: 'ISR shrinks',
  isrGrew: 'ISR expands',
  fenced: 'Broker fenced',
  refused: 'Write rejected',
  fetchFailed: 'Fetch fails',
  link: 'Network change',
  diskFault: 'Disk fault',
});
