import { messages, type Value } from '#i18n/messages';

/** What is wrong with the topics of a configuration. */
export const kafkaTopics = messages('kafka-topics', {
  topicsNeeded: (max: Value) => `a run needs 1 to ${max} topics`,
  tooManyPartitions: (max: Value) => `a run can have at most ${max} partitions in all`,
  invalidName: 'a topic’s name has 1 to 249 letters, digits, dots, hyphens or underscores',
  repeatedName: (topic: Value) => `two topics are named ${topic}`,
  noPartitions: (topic: Value) => `${topic} needs at least one partition`,
  invalidMinIsr: (topic: Value) => `min.insync.replicas of ${topic} must be at least 1`,
  invalidReplicationFactor: (topic: Value, brokers: Value) =>
    `the replication factor of ${topic} must be from 1 to ${brokers}, the number of brokers`,
  unknownBroker: (partition: Value, broker: Value) =>
    `${partition} has a replica on broker ${broker}, which the cluster does not have`,
  invalidReplicas: (partition: Value) =>
    `${partition} needs at least one replica, and each on a different broker`,
  unequalReplicas: (topic: Value) =>
    `every partition of ${topic} needs the same number of replicas`,
});
