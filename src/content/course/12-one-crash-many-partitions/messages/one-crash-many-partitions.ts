import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('one-crash-many-partitions', {
  onlyOneBelowMinIsrNudge:
    'Compare the ISRs of the three columns. Which member of orders-1’s ISR can the other two do without?',
  transition:
    'A crash is unplanned. Far more often you stop brokers on purpose, and then the timing is up to you.',
});
