import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('topic-across-brokers', {
  offlineLabel: 'audit-1 is offline',
  offlineNudge: 'Look at the column of audit-1. Which brokers could lead it, and which could not?',
  onlineLabel: 'Every partition has a leader again',
  onlineNudge: 'Which replica of audit-1 is known to have every committed record?',
  transition:
    'A broker leads some partitions and follows others. A single crash therefore causes several different failures at once.',
});
