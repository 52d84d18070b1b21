import type { Translation } from '#i18n/messages';
import type { kafkaTopics as english } from './kafka-topics';

export const kafkaTopics: Translation<typeof english> = {
  topicsNeeded: (max) => `一次运行需要 1 到 ${max} 个主题`,
  tooManyPartitions: (max) => `一次运行总共最多有 ${max} 个分区`,
  invalidName: '主题名由 1 到 249 个字母、数字、点、连字符或下划线组成',
  repeatedName: (topic) => `有两个主题都叫 ${topic}`,
  noPartitions: (topic) => `${topic} 至少需要一个分区`,
  invalidMinIsr: (topic) => `${topic} 的 min.insync.replicas 至少为 1`,
  invalidReplicationFactor: (topic, brokers) =>
    `${topic} 的副本因子必须在 1 到 ${brokers}（broker 的数量）之间`,
  unknownBroker: (partition, broker) =>
    `${partition} 在 broker ${broker} 上有副本，但集群中没有这个 broker`,
  invalidReplicas: (partition) => `${partition} 至少需要一个副本，且各副本须在不同的 broker 上`,
  unequalReplicas: (topic) => `${topic} 的每个分区都需要相同数量的副本`,
};
