import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('reading-from-a-follower', {
  staleReplicaLabel: 'Only broker 3 is out of the ISR, and it serves the consumer',
  staleReplicaNudge:
    'Whom must broker 3 reach to stay in the ISR, and whom must it reach to serve the consumer?',
  backToLeaderLabel: 'The consumer has left broker 3',
  backToLeaderNudge:
    'The consumer does not check the ISR. What made it fall back to the leader earlier in this lesson?',
  transition:
    'Every replica has stayed on the broker where it was created. The last lesson moves one, with the same fetches and the same ISR.',
});
