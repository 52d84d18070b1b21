import { messages } from '#i18n/messages';

/** Texts of Kafka's configuration form. */
export const kafkaConfig = messages('kafka-config', {
  lagTimeHint:
    'How long a follower can lag before it is removed from the ISR. The leader checks twice per interval.',
  startHint: 'The topic is created in the first 600 ms. The timeline starts at 0 after that.',
  displayGroup: 'Display',
  sessionTimeoutHint: 'How long a broker can go without a heartbeat before it is fenced.',
  fetchWaitHint: 'How long a fetch waits for new records.',
  fetchBackoffHint: 'How long a follower waits after a failed fetch.',
  socketTimeoutHint: 'How long a follower waits for a fetch response.',
  linkDelayLabel: 'network latency (ms)',
  linkDelayHint: 'One-way latency of all messages except metadata.',
  commitDelayLabel: 'controller commit (ms)',
  commitDelayHint: 'How long the controller takes to commit a change.',
  jitterLabel: 'jitter (ms)',
  jitterHint: 'Maximum random time added to each delay.',
  orderedConnectionsLabel: 'ordered client connections',
  orderedConnectionsHint: 'No request or response overtakes a late or lost one.',
  seedLabel: 'seed',
  seedHint: 'The same seed always produces the same jitter.',
  versionDefault: 'version default',
  timesGroup: 'Timeouts and intervals',
  delaysGroup: 'Delays',
  uncleanElectionHint: 'Allows electing a replica outside the ISR as a last resort.',
  autoRebalanceHint: 'Moves leadership back to the preferred replica every 5 minutes.',
  versionLabel: 'Kafka version',
  versionHint: 'Uses the replication behavior of that version. The protocol is always that of 4.4.',
  mixedVersion: 'custom',
  elrLabel: 'eligible leader replicas',
  elrHint: 'KIP-966. Enabled by default in new clusters since 4.1.',
  metadataDelaysLabel: 'metadata delays (ms)',
  metadataDelaysHint: (delays: string) => `One delay per broker, in order. Default: ${delays}.`,
  backgroundTrafficLabel: 'show background traffic',
  backgroundTrafficHint: 'Adds frames for heartbeats, empty fetches and periodic checks.',
  partitionsLabel: 'partitions',
  partitionsHint: (max: number) =>
    `1 to ${max}. Kafka’s placer spreads several partitions over the brokers.`,
  partitionsOfTopicsHint: (topic: string) =>
    `The total of all topics. A change adds partitions to ${topic} or removes them from it.`,
  replicationFactorLabel: 'replication factor',
  replicationFactorHint:
    'Empty: up to 3 with several partitions, and the listed replicas with one.',
  fewerReplicasListed: (count: number) =>
    `the list of replicas has only ${count}, so add brokers to it or empty it`,
  zonesLabel: 'zones (broker.rack)',
  zonesHint: 'Names such as “east, west, north”. The brokers take them in turn. Empty: no zones.',
  votersLabel: 'controller voters',
  votersHint: 'Three voters, spread over the zones or combined with the first brokers.',
  noVoters: 'one controller',
  dedicatedVoters: 'dedicated',
  combinedVoters: 'combined',
  customVoters: 'custom',
  votersNeedZones: 'dedicated voters need at least one zone',
  replicaSelectorHint:
    'Lets a consumer with client.rack read from a follower in its zone. It needs zones.',
  noReplicaSelector: 'none (read from the leader)',
  logDirsLabel: 'log directories (log.dirs)',
  logDirsHint:
    'For each broker. Directory 0 also holds the metadata log, so the broker halts if that one fails.',
  customLogDirs: 'differs between brokers',
});
