import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('restarting-a-cluster', {
  firstStoppedLabel: 'Broker 1 is shut down',
  firstStoppedNudge:
    'Can every partition spare broker 1 now? Which way of stopping hands over its leadership first?',
  firstBackLabel: 'Broker 1 is back',
  firstBackNudge: 'How many in-sync replicas could the partitions of broker 1 still spare?',
  secondStoppedLabel: 'Broker 2 is shut down',
  secondStoppedNudge:
    'Is any partition still under-replicated? What does that mean for the next broker?',
  secondBackLabel: 'Broker 2 is back',
  secondBackNudge: 'Which partitions are under-replicated, and whom are they missing?',
  transition: 'A safe restart keeps writes flowing. It does not keep the load even.',
});
