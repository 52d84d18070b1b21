import { messages, type Value } from '#i18n/messages';

/** The commands for producers and consumers, and their forms. */
export const clientCommands = messages('client-commands', {
  group: 'Producers and consumers',
  configureProducerName: 'Configure a producer',
  configureProducer: (client: Value, changes: Value) =>
    `Configure producer “${client}”: ${changes}.`,
  configureConsumerName: 'Configure a consumer',
  configureConsumer: (client: Value, changes: Value) =>
    `Configure consumer “${client}”: ${changes}.`,
  noChanges: 'no settings given',
  sendName: 'Send a record',
  send: (client: Value, value: Value) => `Send ${value} with producer “${client}”.`,
  sendNext: (client: Value) => `Send the next record with producer “${client}”.`,
  pollName: 'Poll',
  poll: (client: Value, time: Value) =>
    `Poll consumer “${client}” until no record has arrived for ${time}.`,
  seekName: 'Seek',
  seek: (client: Value, offset: Value) => `Move consumer “${client}” to offset ${offset}.`,
  sendsEvery: (time: Value) => `one record every ${time}`,
  sendsOnCommand: 'no automatic sending',
  withKeys: (keys: Value) => `taking the keys ${keys} in turn`,
  withoutKeys: 'sending without keys',
  writesTo: (topic: Value) => `writing to topic ${topic}`,
  assignedTo: (partition: Value) => `assigned to ${partition}`,
  consumerPartitionHint:
    'A consumer reads one partition. Empty: the one that is open, or else the one that it has.',
  unknownTarget: (client: Value, partition: Value) =>
    `“${client}” uses ${partition}, which the run does not have`,
  pollsContinuously: 'continuous polling',
  pollsOnCommand: 'polling on command',
  producerLabel: 'Producer name',
  consumerLabel: 'Consumer name',
  settingsLabel: 'Settings',
  producerSettingsHint: 'For example: acks=1, retries=0',
  consumerSettingsHint: 'For example: auto.offset.reset=earliest',
  settingsMalformed: 'Write each setting as name=value, and separate settings with commas.',
  intervalLabel: 'Send a record every (ms)',
  intervalHint: '0 turns automatic sending off.',
  valueLabel: 'Value',
  pollingLabel: 'Polling',
  quietLabel: 'Stop after this long without records (ms)',
  offsetLabel: 'Offset',
  noProducer: (client: Value) => `there is no producer “${client}”, so configure it first`,
  noConsumer: (client: Value) => `there is no consumer “${client}”, so configure it first`,
  nameTaken: (client: Value) => `another client is named “${client}”, so choose another name`,
  tooManyClients: (most: Value) => `a run can have at most ${most} clients`,
});
