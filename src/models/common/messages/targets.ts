import { messages, type Value } from '#i18n/messages';

/** The topic, partition or key that a command names, and the inputs for them. */
export const targets = messages('targets', {
  about: (target: Value, sentence: Value) => `${target}: ${sentence}`,
  topic: (topic: Value) => `Topic ${topic}`,
  partition: (partition: Value) => `Partition ${partition}`,
  key: (key: Value) => `Key “${key}”`,
  withKey: (target: Value, key: Value) => `${target}, key “${key}”`,
  topicLabel: 'Topic',
  partitionLabel: 'Partition',
  firstPartitionHint: 'Empty: the partition that is open, or else the first.',
  everyPartitionHint: 'Empty: the partition that is open, or else all of them.',
  chosenPartitionHint: 'Empty: the partition that is open, or else the producer chooses one.',
  keyLabel: 'Key',
  keyHint: 'If no partition is given, the hash of the key chooses one.',
  keysLabel: 'Keys',
  keysHint: 'The records that it sends automatically take these in turn. For example: alice, bob',
  tooManyKeys: (max: Value) => `A producer can have at most ${max} keys.`,
});
