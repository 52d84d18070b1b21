import { messages, type Value } from '#i18n/messages';

/** Clauses about a challenge’s goal, where the model has nothing more specific to say. */
export const challengeVerdict = messages('challenge-verdict', {
  recordLost: (values: Value) => `the new leader lacks ${values}, which had been acknowledged`,
  otherValue: (field: Value, got: Value, wanted: Value) =>
    `${field} is ${got}, and the goal needs ${wanted}`,
  noSuchEvent: 'what the goal describes has not happened',
  clockHasNotRun: 'the goal is checked only when the clock stops',
  runClock: 'let the clock run',
  electOnlyComplete: 'let a replica catch up before it becomes the leader',
  notReached: 'the cluster is not in the state that the goal describes',
  inPartition: (partition: Value, reason: Value) => `in ${partition}, ${reason}`,
  belowMinIsrAnd: (partition: Value, reason: Value) =>
    `${partition} is below min.insync.replicas, and ${reason}`,
  noSuchPartition: (partition: Value) => `the run has no partition ${partition}`,
  thePartition: 'the partition',
  otherCount: (counted: Value, got: Value, wanted: Value) =>
    `the number of ${counted} is ${got}, and the goal needs ${wanted}`,
  otherLeaderCount: (broker: Value, got: Value, wanted: Value) =>
    `broker ${broker} leads ${got} ${got === 1 ? 'partition' : 'partitions'}, and the goal needs ${wanted}`,
  underReplicatedPartitions: 'under-replicated partitions',
  underMinIsrPartitions: 'partitions below min.insync.replicas',
  offlinePartitions: 'offline partitions',
  imbalancedPartitions: 'partitions without their preferred leader',
  underReplicatedPartitionsRose: (partition: Value) => `${partition} became under-replicated`,
  underMinIsrPartitionsRose: (partition: Value) => `${partition} fell below min.insync.replicas`,
  offlinePartitionsRose: (partition: Value) => `${partition} went offline`,
  imbalancedPartitionsRose: (partition: Value) => `${partition} lost its preferred leader`,
  oneAtATime: 'stop a broker only while no partition is under-replicated',
  keepBrokersRunning: 'keep that partition’s brokers running and connected',
  otherReplicas: (brokers: Value) => `the partition’s replica list is ${brokers}`,
  reassign: (brokers: Value) => `reassign the partition to ${brokers} from the controller’s menu`,
  reassignThrottled: (brokers: Value) =>
    `reassign the partition to ${brokers} from the controller’s menu, and enter a throttle`,
  notThrottled: 'the replicas were moved without a throttle',
  enterThrottle: 'enter a throttle when you reassign the partition',
  stillThrottled: 'the throttle is still set',
  removeThrottle: 'remove it in the controller’s menu',
  controllerPaused: 'the controller is paused, so it handles no request',
  resumeController: 'resume the controller',
  controllerDown: 'the controller is down, so it handles no request',
  restartController: 'restart the controller',
  controllerUnreachable: 'an operator’s requests cannot reach the controller',
  reconnectController: 'restore the controller’s connections',
  lostReadReplica: (broker: Value) =>
    `the consumer does not read from broker ${broker}, and the leader redirects it only to an ISR member`,
  keepReadReplica: (broker: Value) =>
    `keep broker ${broker} running and connected to the clients, and leave the leader alone`,
  readReplicaUnreachable: (broker: Value) =>
    `the consumer cannot reach broker ${broker}, so it does not read from that broker`,
  reconnectBroker: (broker: Value) => `restore broker ${broker}’s connections`,
  generalNudge: 'Compare the stage with the goal. What differs, and which node decides that?',
  keepsReadReplica: (broker: Value) =>
    `the consumer’s fetches from broker ${broker} still succeed, so it does not ask the leader again`,
  crashReadReplica: (broker: Value) => `crash broker ${broker}, so that the consumer’s fetch fails`,
  stillInIsr: (broker: Value) =>
    `neither the leader nor the controller has a reason to keep broker ${broker} out of the ISR`,
  isolateReadReplica: (broker: Value) =>
    `isolate broker ${broker} from the cluster, which leaves its clients connected`,
  solvedReleased:
    'This attempt solved an earlier version of the challenge. Try again for the new one.',
});
