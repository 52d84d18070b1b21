import { messages, type Value } from '#i18n/messages';

/** The settings of the configuration check, and the dialog that reads them from a text. */
export const checkSettings = messages('check-settings', {
  group: 'Settings',
  kafkaLabel: 'Kafka version',
  replicasLabel: 'Replicas',
  zonesLabel: 'Zones',
  controllersLabel: 'Controllers',
  minIsrLabel: 'Minimum in-sync replicas',
  acksLabel: 'Producer acks',
  idempotenceLabel: 'Idempotence',
  uncleanLabel: 'Unclean election',
  kafkaHint: 'The version of the brokers',
  replicasHint: 'The topic’s replication factor',
  zonesHint: 'Brokers and controllers are spread evenly over the zones (broker.rack)',
  controllersHint:
    'Whether the controllers have their own nodes or run on the brokers (process.roles)',
  minIsrHint: 'How many replicas must be in sync for a write with acks=all',
  acksHint: 'Whose confirmation the producer waits for',
  idempotenceHint: 'Whether retries are written only once (enable.idempotence)',
  uncleanHint:
    'Whether a replica outside the ISR may become leader (unclean.leader.election.enable)',
  idempotenceUnavailable: 'Idempotence needs acks=all and Kafka 0.11 or later',
  replicaCount: (count: Value) => `${count} ${count === 1 ? 'replica' : 'replicas'}`,
  zoneCount: (count: Value) => `${count} ${count === 1 ? 'zone' : 'zones'}`,
  dedicatedControllers: 'dedicated controllers',
  combinedControllers: 'combined controllers',
  idempotenceOn: 'idempotence on',
  idempotenceOff: 'idempotence off',
  uncleanOn: 'unclean election on',
  uncleanOff: 'unclean election off',
  elrLabel: 'Eligible Leader Replicas',
  elrHint:
    'Eligible Leader Replicas are on in new clusters from Kafka 4.1, and off in upgraded ones until they are enabled',
  elrOn: 'ELR on',
  elrOff: 'ELR off',
  readOrigin: 'From your text',
  defaultOrigin: (owner: Value) => `${owner}’s default`,
  uncertainOrigin: 'Uncertain',
  givenOrigin: 'Your choice',
  readFrom: (place: Value) => `From ${place}`,
  pasteButton: 'Paste your configuration…',
  dialogTitle: 'Paste your configuration',
  textLabel:
    'Broker or producer properties, Compose, Kubernetes, Strimzi or Helm YAML, Terraform, a producer’s code, or the output of kafka-configs or kafka-topics. You can mix them, or drop files here. They replace the settings on the page.',
  privacy:
    'Nothing leaves your browser. Only the checked settings are kept; passwords and all other values are dropped.',
  chooseFiles: 'Choose files…',
  removeFile: (name: Value) => `Remove ${name}`,
  checkButton: 'Check these settings',
  textTooLong: (mebibytes: Value) =>
    `The text is longer than ${mebibytes} MiB. Paste only the part that has the settings.`,
  fileTooLarge: (name: Value, mebibytes: Value) =>
    `“${name}” is larger than ${mebibytes} MiB. Remove it, and paste only the part that has the settings.`,
  fileUnreadable: (name: Value) =>
    `“${name}” could not be read. If it is a folder, remove it and choose the files inside.`,
});
