import { messages } from '#i18n/messages';

/** The states of a real partition, and the changes between them. */
export const logChanges = messages('log-changes', {
  leaderAndIsr: (leader: number, isr: string) =>
    `Broker ${leader} is the leader, and the ISR is ${isr}.`,
  believesItLeads: (leader: number, isr: string) =>
    `Broker ${leader} acts as the leader, with the ISR ${isr}.`,
  leaderOnly: (leader: number) => `Broker ${leader} is the leader, and the ISR is unknown.`,
  isrOnly: (isr: string) => `The ISR is ${isr}, and the leader is unknown.`,
  epochOnly: (epoch: number) => `The leader epoch is ${epoch}, and the leader is unknown.`,
  nothingKnown: 'The leader and the ISR are unknown.',
  hasNoLeader: 'The partition has no leader.',
  firstOfNewTopic: 'This is the earliest state since the topic was created again.',
  firstInLogs: 'This is the earliest state that the lines show.',
  snapshotOnly: 'This output shows one moment, but not how it came about.',
  earlierIsrUnknown: 'No line gives the ISR before this.',
  noChangeProven: 'These lines add to what is known, but prove no change of the leader or the ISR.',
  onlyBelieved:
    'Only the broker itself reports this state, and it may have been replaced without knowing it.',
  underReplicated: (brokers: string, count: number) =>
    `${brokers} ${count === 1 ? 'is' : 'are'} not in the ISR, so the partition is under-replicated.`,
  belowMinIsr: (minimum: number) =>
    `The ISR is below min.insync.replicas=${minimum}, so acks=all writes are rejected.`,
  belowAssumedMinIsr: (minimum: number) =>
    `If min.insync.replicas=${minimum} applies to this topic, acks=all writes are rejected.`,
  belowUnknownMinIsr: 'The ISR is below min.insync.replicas, so acks=all writes are rejected.',
  minIsrMet: 'The ISR satisfies min.insync.replicas again.',

  leaderShrinks: (brokers: string) => `The leader removes ${brokers} from the ISR.`,
  lagRule: 'A leader does this when a follower has not caught up for replica.lag.time.max.ms.',
  lagRuleWithLimit: (limit: string) =>
    `A leader does this when a follower has not caught up for replica.lag.time.max.ms, here ${limit}.`,
  wasBehind: (brokers: string, count: number, size: number) =>
    `${brokers} ${size === 1 ? 'was' : 'were'} ${count} ${count === 1 ? 'offset' : 'offsets'} behind.`,
  neverFetched: (brokers: string) => `${brokers} had not fetched from this leader yet.`,
  commitAssumed: 'This Kafka version logs only a failure of the change, and none follows.',
  causeSlowFollower: (brokers: string) =>
    `A slow disk, a long GC pause or an outage on ${brokers}.`,
  causeSlowNetwork: 'A slow or broken network between the follower and the leader.',
  causeSlowLeader: 'A leader that was too slow to serve fetch requests.',
  checkLag: (brokers: string) =>
    `Look for ReplicaFetcher errors in the server.log of ${brokers}, and for pauses in the GC logs of both sides.`,
  controllerRemoves: (brokers: string) => `The controller removes ${brokers} from the ISR.`,
  removalRule:
    'The controller does this as soon as a broker stops or loses its session, whether or not it lags.',
  leaves: (brokers: string, count: number) =>
    `${brokers} ${count === 1 ? 'leaves' : 'leave'} the ISR.`,
  removerUnknown: 'The lines do not show whether the leader or the controller made this change.',
  noFencingRecord: 'The metadata dump shows no fencing or shutdown at this time.',
  causeLeaderShrank: (brokers: string) => `The leader removed ${brokers} for lagging.`,
  causeControllerRemoved: (brokers: string) =>
    `The controller removed ${brokers} after a shutdown or a lost session.`,
  causeDown: (brokers: string) => `A shutdown, a crash or a lost session of ${brokers}.`,
  causeCatchingUp: (brokers: string) =>
    `A recent restart of ${brokers}, with records still to fetch.`,
  checkRemover:
    'A shrink by the leader appears as “Shrinking ISR” in its server.log. An outage appears in controller.log, as “Fencing broker”, “Broker failure callback” or a shutdown.',
  rejoins: (brokers: string, count: number) =>
    `${brokers} ${count === 1 ? 'rejoins' : 'rejoin'} the ISR.`,
  joins: (brokers: string, count: number) =>
    `${brokers} ${count === 1 ? 'joins' : 'join'} the ISR.`,
  caughtUp: 'The leader adds a follower once it has fetched up to the high watermark.',
  wasOutFor: (broker: number, duration: string) =>
    `Broker ${broker} was out for about ${duration}.`,
  isrChanges: (before: string, after: string) => `The ISR changes from ${before} to ${after}.`,
  severalChanges: 'Brokers both left and joined, so the lines probably skip a state in between.',
  reassigned: (brokers: string) => `A reassignment moves the partition off ${brokers}.`,
  replicasNow: (replicas: string) => `The replicas are now ${replicas}.`,
  reassignmentAdds: (brokers: string) =>
    `A reassignment is adding ${brokers}, which need not be in sync yet.`,

  losesLeader: 'The partition loses its leader.',
  unavailable: 'Clients can neither write nor read.',
  waitsForLastMember: (brokers: string) =>
    `The ISR still lists ${brokers}, because Kafka keeps the last member even while it is down. A clean election needs it back.`,
  wasLeaderlessFor: (duration: string) => `The partition had no leader for ${duration}.`,
  becomesLeader: (leader: number) => `Broker ${leader} becomes the leader.`,
  takesOver: (leader: number, previous: number) =>
    `Broker ${leader} replaces broker ${previous} as the leader.`,
  cleanRule: (leader: number) => `The election is clean: broker ${leader} was in the ISR.`,
  probablyClean: (leader: number) =>
    `Broker ${leader} was in the last ISR shown, so the election was clean unless a change in between is missing.`,
  preferredLeader: (leader: number) =>
    `Broker ${leader} is the preferred replica and the old leader stays in sync.`,
  eligibleElection: (leader: number) =>
    `Broker ${leader} is elected from the eligible leader replicas.`,
  eligibleRule: (leader: number) =>
    `The election is clean: broker ${leader} had left the ISR, but no record was committed without it.`,
  wasEligible: (leader: number) =>
    `Broker ${leader} was last shown as an eligible leader replica, which can be elected cleanly from outside the ISR.`,
  uncleanElection: (leader: number) =>
    `Broker ${leader} becomes the leader in an unclean election.`,
  wasOutsideIsr: (leader: number) =>
    `Broker ${leader} was not in the last ISR shown, so the election may have been unclean.`,
  isrBeforeUnknown:
    'The ISR before the election is unknown, so the lines do not show whether the election was clean.',
  causeWasInSync: (leader: number) =>
    `Broker ${leader} was in the ISR by then, and the election was clean.`,
  causeEligible: (leader: number) =>
    `Broker ${leader} was an eligible leader replica (Kafka 4.0 and later), and the election was clean.`,
  causeUnclean: 'The election was unclean, and acknowledged records may be lost.',
  checkUnclean:
    'A KRaft controller writes “UNCLEAN partition change” to controller.log. With ZooKeeper, the controller’s state-change.log shows the election.',
  causeLeaderFailed: (leader: number) =>
    `Broker ${leader} crashed, paused or lost its connection, and its session expired.`,
  causeLeaderStopped: (leader: number) => `Broker ${leader} was shut down on purpose.`,
  causeLeaderMoved: 'A preferred leader election or a reassignment moved the leadership.',
  checkDeparture: (leader: number) =>
    `Search controller.log for broker ${leader} at this time: it records an expired session or a controlled shutdown.`,
  epochBegins: (epoch: number) => `Leader epoch ${epoch} begins.`,
  leaderNotNamed:
    'The line does not name the leader. The state-change.log of the other replicas would.',
  leadsInEpoch: (leader: number, epoch: number) =>
    `Broker ${leader} leads in the new epoch ${epoch}.`,
  epochWithoutElection:
    'A new epoch need not mean a failover: controllers also raise it for some changes of the ISR or the replicas.',
  actsAsLeader: (leader: number) => `Broker ${leader} acts as the leader.`,
  waitsForEligible: (brokers: string) =>
    `The partition waits for one of the eligible leader replicas (${brokers}). The election is clean only if that broker stopped cleanly or kept running: after a crash, it leaves the ELR.`,
  waitsForLastLeader: (broker: number) =>
    `The ISR and the ELR are empty, so the partition waits for broker ${broker}, its last known leader. That election is unclean, and records may be lost.`,
  orderUnknown:
    'No time orders this state and the one shown before it. Either view may be stale, so no change is proven.',
  causeDisk: (brokers: string) => `A full or failed disk on ${brokers}.`,
  uncleanRule: (leader: number) =>
    `Kafka does not guarantee that broker ${leader} has every acknowledged record, and any that it lacks are lost. The election does not say whether it lacked any.`,
});
