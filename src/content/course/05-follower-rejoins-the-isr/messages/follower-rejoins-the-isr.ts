import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('follower-rejoins-the-isr', {
  leavesLabel: 'Broker 2 is out of the ISR, and its process is up',
  leavesNudge:
    'How does the controller decide that a broker is gone? Can it tell whether the process has ended?',
  rejoinsLabel: 'Broker 2 is back in the ISR',
  rejoinsNudge:
    'What must the controller and the leader each hear from a follower before it can rejoin?',
  transition:
    'So far, only followers have failed. When the leader fails, the ISR tells the controller who can take over.',
});
