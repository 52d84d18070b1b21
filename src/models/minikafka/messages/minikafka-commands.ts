import { messages, type Value } from '#i18n/messages';

/** Names, descriptions and form texts of MiniKafka's commands. */
export const miniKafkaCommands = messages('minikafka-commands', {
  acksAll: 'all: every replica in the ISR at the append',
  leaderEpochLabel: 'Leader epoch',
  leaderEpochHint: 'Leave it empty to skip the leader epoch check.',
  fetchFollowersName: 'fetch round',
  fetchAll: 'Run one fetch for every follower.',
  fetchSome: (brokers: Value) => `Run one fetch for ${brokers}.`,
  refreshIsrName: 'refresh ISR',
  refreshIsr: 'Refresh the ISR.',
  promoteName: 'promote',
  promoteUnsaved: (broker: Value) => `Promote broker ${broker} without saving it.`,
  promote: (broker: Value) => `Promote broker ${broker}.`,
  removeFromIsrName: 'remove from ISR',
  removeFromIsr: (broker: Value) => `Remove broker ${broker} from the ISR.`,
  rejoinName: 'rejoin',
  rejoin: (broker: Value) => `Rejoin broker ${broker} as a follower.`,
  restartClusterName: 'restart cluster',
  crashCluster: 'Crash and restart the cluster.',
  stopCluster: 'Shut down and restart the cluster.',
  howLabel: 'How',
  cleanStop: 'clean stop',
  openProducerName: 'open producer',
  openProducer: (name: Value) => `Open producer ${name}.`,
  nameLabel: 'Name',
  nameMissing: 'enter a name',
  registerProducerName: 'announce epoch',
  registerProducer: (epoch: Value, producer: Value) =>
    `Announce producer epoch ${epoch} for producer ${producer}.`,
  producerIdLabel: 'Producer id',
  producerEpochLabel: 'Producer epoch',
  truncateReplicaName: 'truncate log',
  truncateReplica: (broker: Value, offset: Value) =>
    `Truncate broker ${broker}’s log to offset ${offset}.`,
});
