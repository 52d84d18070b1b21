import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('how-a-record-is-committed', {
  writeWaitsLabel: 'An acks=all record is waiting',
  writeWaitsNudge: 'Whom does the high watermark wait for, and how does the leader hear from them?',
  commitLabel: 'The record is committed',
  commitNudge: 'Whose fetch is the high watermark still waiting for?',
  transition:
    'A consumer always waits for the commit. A producer can choose whether to wait, and that choice decides what it can lose.',
});
