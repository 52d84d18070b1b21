import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('acks-and-min-isr', {
  twoCopiesLabel: 'Two copies are possible again',
  twoCopiesNudge:
    'Which replicas does acks=all copy a record to, and how many of them are there now?',
  acknowledgedLabel: 'An acks=all record is acknowledged',
  acknowledgedNudge: 'What became of the write that was rejected? Did the leader keep it?',
  transition:
    'With acks=all, a write waits for the whole ISR. One stuck follower could then block the partition forever, unless something removes it.',
});
