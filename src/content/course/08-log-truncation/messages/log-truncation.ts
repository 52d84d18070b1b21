import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('log-truncation', {
  truncateNudge:
    'Only a follower truncates, and only what its leader lacks. How could broker 2 come to have such a record?',
  transition:
    'Truncation removed only uncommitted records, because the new leader came from the ISR. Sometimes no ISR member is left to elect.',
});
