import { messages } from '../../../i18n/messages';

/** A label says what must become true, and a nudge points at the mechanism. Neither names a move. */
export const challengeGuides = messages('challenge-guides', {
  fallBehindNudge:
    'Does the leader push records, or does a follower ask for them? What does broker 2 need in order to keep up?',
  writeWaitsLabel: 'An acks=all record is waiting',
  writeWaitsNudge: 'Whom does the high watermark wait for, and how does the leader hear from them?',
  commitLabel: 'The record is committed',
  commitNudge: 'Whose fetch is the high watermark still waiting for?',
  twoCopiesLabel: 'Two copies are possible again',
  twoCopiesNudge:
    'Which replicas does acks=all copy a record to, and how many of them are there now?',
  acknowledgedLabel: 'An acks=all record is acknowledged',
  acknowledgedNudge: 'What became of the write that was rejected? Did the leader keep it?',
  removedByLeaderNudge:
    'The controller watches heartbeats, and the leader watches lag. When does a follower count as lagging?',
  leavesLabel: 'Broker 2 is out of the ISR, and its process is up',
  leavesNudge:
    'How does the controller decide that a broker is gone? Can it tell whether the process has ended?',
  rejoinsLabel: 'Broker 2 is back in the ISR',
  rejoinsNudge:
    'What must the controller and the leader each hear from a follower before it can rejoin?',
  thirdInLineNudge: 'When does the controller hold an election, and which ISR member does it pick?',
  deposedLabel: 'Broker 2 is deposed, and does not know it',
  deposedNudge:
    'How does the controller notice that a leader is gone, and how would that leader hear of its successor?',
  writeFailsLabel: 'An acks=all write to broker 2 has its result',
  writeFailsNudge: 'Which broker does the producer write to now? Which one do you want to test?',
  truncateNudge:
    'Only a follower truncates, and only what its leader lacks. How could broker 2 come to have such a record?',
  electWithoutLossNudge:
    'Which replicas can be elected without losing a record, and which of them does the controller pick?',
  retryElsewhereNudge:
    'Where does the retry go as things are? What makes the controller elect another leader?',
  offlineLabel: 'audit-1 is offline',
  offlineNudge: 'Look at the column of audit-1. Which brokers could lead it, and which could not?',
  onlineLabel: 'Every partition has a leader again',
  onlineNudge: 'Which replica of audit-1 is known to have every committed record?',
  onlyOneBelowMinIsrNudge:
    'Compare the ISRs of the three columns. Which member of orders-1’s ISR can the other two do without?',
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
  preferredLeadersNudge:
    'Which replicas can be elected at all? And does leadership move back by itself?',
  diskBackNudge: 'Why did broker 3 halt, and what would it find if it started now?',
  staleReplicaLabel: 'Only broker 3 is out of the ISR, and it serves the consumer',
  staleReplicaNudge:
    'Whom must broker 3 reach to stay in the ISR, and whom must it reach to serve the consumer?',
  backToLeaderLabel: 'The consumer has left broker 3',
  backToLeaderNudge:
    'The consumer does not check the ISR. What made it fall back to the leader earlier in this lesson?',
  movedLabel: 'The replica has moved under a throttle',
  movedNudge:
    'Which node decides where replicas are? What should the whole replica list be afterwards?',
  unthrottledLabel: 'No throttle is left',
  unthrottledNudge: 'Does a throttle end with its reassignment? Which node did you give it to?',
});
