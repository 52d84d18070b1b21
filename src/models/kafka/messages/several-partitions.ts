import { messages, type Value } from '#i18n/messages';

/** Captions of the cluster view. `partitions` is one name, a few names or a count. */
export const severalPartitions = messages('several-partitions', {
  opened: (brokers: Value, partitions: Value) =>
    `The cluster starts with ${partitions} partitions on ${brokers} ${brokers === 1 ? 'broker' : 'brokers'}.`,
  alsoIn: (partitions: Value) => `There are similar events in ${partitions}.`,

  crashed: (broker: Value) => `Broker ${broker} crashes.`,
  stillRegistered: (partitions: Value) =>
    `The controller still has it as the leader of ${partitions}.`,
  learns: (broker: Value) => `Broker ${broker} learns its new roles.`,
  leads: (partitions: Value) => `It leads ${partitions}.`,
  leadsNone: 'It leads no partition.',

  causeAndEffect: (cause: Value, effect: Value) => `${cause}, and ${effect}`,
  fenced: (broker: Value) => `broker ${broker} is fenced`,
  unfenced: (broker: Value) => `broker ${broker} is unfenced`,
  shutdown: (broker: Value) => `broker ${broker} starts to shut down`,
  registered: (broker: Value) => `broker ${broker} registers again`,
  unregistered: (broker: Value) => `broker ${broker} is unregistered`,
  alterPartition: (broker: Value) => `the controller accepts broker ${broker}’s proposal`,
  preferredElection: 'the controller holds a preferred election',
  uncleanElection: 'the controller holds an unclean election',
  reassignment: 'the controller accepts a reassignment',
  reassignmentCancelled: 'the controller cancels a reassignment',
  minIsrChanged: 'the controller changes min.insync.replicas',
  created: 'the controller creates a topic',
  elected: (partitions: Value, count: number) =>
    `${partitions} ${count === 1 ? 'gets' : 'get'} a new leader`,
  offline: (partitions: Value, count: number) =>
    `${partitions} ${count === 1 ? 'goes' : 'go'} offline`,
  shrank: (partitions: Value, count: number) =>
    count === 1 ? `the ISR of ${partitions} shrinks` : `the ISRs of ${partitions} shrink`,
  grew: (partitions: Value, count: number) =>
    count === 1 ? `the ISR of ${partitions} expands` : `the ISRs of ${partitions} expand`,
  changed: (partitions: Value, count: number) =>
    `${partitions} ${count === 1 ? 'changes' : 'change'}`,
  notPreferred: (partitions: Value) =>
    `The leader of ${partitions} is still not the preferred one.`,
  noLeaderFor: (partitions: Value) => `No replica can lead ${partitions}.`,
  rejecting: (partitions: Value) =>
    `Too few replicas of ${partitions} are in sync, so writes with acks=all are rejected there.`,
  logDirOffline: (broker: Value) => `broker ${broker} reports an offline log directory`,
  logDirAssigned: (broker: Value) => `broker ${broker} reports the log directory that it chose`,
});
