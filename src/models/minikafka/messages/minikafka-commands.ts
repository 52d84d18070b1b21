import { messages, type Value } from '../../../i18n/messages';

/** Names, descriptions and form texts of MiniKafka's commands. */
export const miniKafkaCommands = messages('minikafka-commands', {
  acksAll: 'all: every captured replica',
  leaderEpochLabel: 'Leader epoch',
  leaderEpochHint: 'Empty: the request carries none and is never fenced.',
  fetchFollowersName: 'fetch round',
  fetchAll: 'Let every follower fetch once.',
  fetchSome: (brokers: Value) => `Let ${brokers} fetch once.`,
  refreshIsrName: 'refresh ISR',
  refreshIsr: 'Refresh the ISR.',
  promoteName: 'promote',
  promoteUnsaved: (broker: Value) => `Promote broker ${broker} without saving it.`,
  promote: (broker: Value) => `Promote broker ${broker}.`,
  removeFromIsrName: 'remove from ISR',
  removeFromIsr: (broker: Value) => `Remove broker ${broker} from the ISR.`,
  rejoinName: 'rejoin',
  rejoin: (broker: Value) => `Let broker ${broker} rejoin as a follower.`,
  restartClusterName: 'restart cluster',
  crashCluster: 'Crash the cluster and open it again.',
  stopCluster: 'Stop the cluster and open it again.',
  howLabel: 'How',
  cleanStop: 'clean stop',
  openProducerName: 'open producer',
  openProducer: (name: Value) => `Open producer ${name}.`,
  nameLabel: 'Name',
  nameMissing: 'a name is needed',
  registerProducerName: 'announce epoch',
  registerProducer: (epoch: Value, producer: Value) =>
    `Announce producer epoch ${epoch} of producer ${producer}.`,
  producerIdLabel: 'Producer id',
  producerEpochLabel: 'Producer epoch',
  truncateReplicaName: 'cut a log',
  truncateReplica: (broker: Value, offset: Value) =>
    `Cut the log of broker ${broker} to offset ${offset} by hand.`,
});
