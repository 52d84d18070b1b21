import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('leader-and-followers', {
  fallBehindNudge:
    'Does the leader push records, or does a follower ask for them? What does broker 2 need in order to keep up?',
  transition:
    'Until a follower has copied a record, one crash could lose it. So when does Kafka call a record safe?',
});
