import { counted } from '#i18n/counted';
import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

/** What stopping brokers would do, and the plan for a rolling restart. */
export const clusterStops = messages('cluster-stops', {
  asOf: (time: string) => `As of ${time}.`,
  without: (brokers: string) => `Without ${brokers}`,
  offline: 'Go offline',
  belowMinIsr: 'Reject writes with acks=all',
  underReplicated: 'Become under-replicated',
  newLeader: 'Get a new leader',
  atLeast: (count: string) => `at least ${count}`,
  unknownCount: 'unknown',
  already: (count: string) => `${count} already`,

  offlineAnswer: 'Not safe: partitions would go offline.',
  blocksWritesAnswer: 'Not safe: partitions would reject writes.',
  unknownAnswer: 'It is unknown whether this is safe.',
  neededAnswer: 'No further partition would fail, but stop this only if necessary.',
  safeAnswer: 'Safe: no further partition would go offline or reject writes.',
  notProven: 'The input does not prove the present state of every partition.',
  mayBeInZone: (brokers: string) =>
    `The zone of ${brokers} is unknown, so losing the whole zone may do more.`,
  harmPossible: (partitions: string) =>
    `In the worst state that the input shows, the stop would harm ${partitions}.`,
  assumesMinIsr: (minimum: number) =>
    `This assumes that min.insync.replicas=${minimum} applies to those topics.`,
  needsMinIsr: (size: number) =>
    `min.insync.replicas is not proven for some topics. They keep accepting acks=all writes only if it is ${size === 1 ? '1' : `at most ${size}`}.`,
  fromElr: (partitions: string) =>
    `The new leader of ${partitions} would have to come from the eligible leader replicas (ELR).`,
  needing: (partitions: string) =>
    `The stop would delay the recovery of ${partitions}, where writes may be failing already.`,

  planTitle: 'Rolling restart plan',
  wholePlan: (brokers: number, batches: number) =>
    `${counted(brokers, 'broker')} can be restarted in ${counted(batches, 'batch', 'batches')}.`,
  planWithWarnings: (brokers: number, batches: number, count: number) =>
    `${counted(brokers, 'broker')} can be restarted in ${counted(batches, 'batch', 'batches')}, but that is not safe for ${counted(count, 'partition')} with no replica to spare.`,
  partialPlan: (brokers: number, total: number) =>
    `Only ${number(brokers)} of the ${number(total)} brokers can be restarted now.`,
  notSafeYet: 'A rolling restart is not safe while partitions are offline.',
  noPlan: 'No broker is known to be safe to restart now.',
  batch: (position: number) => `Batch ${position}`,
  batchOfZone: (position: number, zone: string) => `Batch ${position} (zone ${zone})`,
  betweenTitle: 'Between batches',
  waitForAll:
    'Wait until no partition is under-replicated. A broker that has started is not yet in sync. After the last batch, run a preferred leader election.',
  waitForBatch:
    'Wait until each of the batch’s brokers is in all of its ISRs, including those that it is missing from now. If one does not rejoin, stop and make a new plan. After the last batch, run a preferred leader election.',
  waitForEveryRow:
    'Wait until every row that has one of the batch’s brokers under “Replicas” has it under “Isr” too. A new replica must first copy the whole log. Do not use --under-replicated-partitions, because it can hide a missing broker during a reassignment. After the last batch, run a preferred leader election.',
  missingNow: (brokers: string) =>
    `Some ISRs lack ${brokers} already. It is safest to fix that before any restart.`,
  blockedTitle: 'Must not be stopped now',
  blocked: (brokers: string, reason: string) => `${brokers}: ${reason}`,
  inDoubtReason: 'The input does not prove the present state of every partition.',
  unprovenMinIsrReason: (partitions: string) =>
    `min.insync.replicas is not proven for ${partitions}.`,
  atMinIsrReason: (partitions: string) =>
    `The ISR of ${partitions} is exactly at min.insync.replicas.`,
  belowMinIsrReason: (partitions: string) =>
    `The ISR of ${partitions} is below min.insync.replicas already.`,
  offlineReason: (partitions: string) => `There is no leader for ${partitions}.`,
  mayBeDown: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'is' : 'are'} not in sync for any partition. A broker that is down should be started first.`,
  warningsTitle: 'Not safe: interrupted by any restart',
  staysOffline: (partitions: string) =>
    `There is no leader for ${partitions} already, and a restart delays the recovery.`,
  shouldWait: (partitions: string) =>
    `${partitions} will be offline while the only in-sync replica restarts. To avoid that, wait until a missing follower has rejoined.`,
  goesOffline: (partitions: string) =>
    `${partitions} will be offline while the only in-sync replica restarts.`,
  rejectsWrites: (partitions: string) =>
    `${partitions} will reject acks=all writes while any replica restarts, because min.insync.replicas needs them all.`,
  shrinksToMinIsr: (partitions: string) =>
    `When the reassignment ends, the ISR of ${partitions} may have no replica to spare. A restart can then block acks=all writes, or leave no leader.`,
  moreWarnings: (count: number) =>
    `${counted(count, 'more warning is', 'more warnings are')} not listed.`,
  waitForReassignment: (partitions: string) =>
    `A reassignment of ${partitions} is running, and changes the ISR when it ends. If you can, wait for that and describe the topics again.`,
  assumesNoReassignment: (command: string) =>
    `Describe output does not always show a reassignment, and this plan assumes that there is none. Check first with: ${command}`,
  onlyTopic: (topic: string) =>
    `This covers only the topic ${topic}. If the cluster has others, describe them all.`,
  onlyTopics: (count: number) =>
    `This covers the ${counted(count, 'topic')} in the input. If the cluster has others, describe them all.`,
  planScope:
    'The plan considers only partitions. Check that the other brokers can take the load, and that no batch holds a majority of the KRaft controllers or ZooKeeper servers.',
  startOrder: (partitions: string, brokers: string) =>
    `For ${partitions}, start ${brokers} before any other replica, and wait until there is a leader. If unclean elections are enabled, a replica that starts earlier takes over, and acknowledged records can be lost.`,
  startLastKnownLeader: (partitions: string, brokers: string) =>
    `If there is still no leader for ${partitions} once every eligible leader replica runs, they all crashed and have left the ELR. Then start the last known leader (${brokers}), which is elected even if it has lost records.`,
  copyBeforeStart: (partitions: string) =>
    `After crashes, copy the log of ${partitions} on every replica before you start any broker.`,
  startConflict: (brokers: string) =>
    `Before you start any broker, make sure that unclean.leader.election.enable is false for every topic with an offline partition. Otherwise, starting ${brokers} for one partition can give another an out-of-sync leader, and acknowledged records can be lost.`,
  recoverFirst:
    'Do not begin the batches. Bring the offline partitions back first, and then make a new plan.',
  lastInSync: 'the broker that was last in sync',
});
