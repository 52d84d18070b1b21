import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('deposed-leader-is-fenced', {
  deposedLabel: 'Broker 2 is deposed, and does not know it',
  deposedNudge:
    'How does the controller notice that a leader is gone, and how would that leader hear of its successor?',
  writeFailsLabel: 'An acks=all write to broker 2 gets a response',
  writeFailsNudge: 'Which broker does the producer write to now? Which one do you want to test?',
  transition:
    'A deposed leader can be left with records that the new leader never received. It must truncate them before it can become a follower.',
});
