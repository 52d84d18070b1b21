import type { Translation } from '#i18n/messages';
import type { targets as english } from './targets';

export const targets: Translation<typeof english> = {
  about: (target, sentence) => `${target}：${sentence}`,
  topic: (topic) => `主题 ${topic}`,
  partition: (partition) => `分区 ${partition}`,
  key: (key) => `键“${key}”`,
  withKey: (target, key) => `${target}，键“${key}”`,
  topicLabel: '主题',
  partitionLabel: '分区',
  firstPartitionHint: '留空：当前打开的分区，否则为第一个分区。',
  everyPartitionHint: '留空：当前打开的分区，否则为所有分区。',
  chosenPartitionHint: '留空：当前打开的分区，否则由生产者选择。',
  keyLabel: '键',
  keyHint: '未指定分区时，由键的哈希值决定分区。',
  keysLabel: '键',
  keysHint: '自动发送的记录轮流使用这些键。例如：alice, bob',
  tooManyKeys: (max) => `一个生产者最多有 ${max} 个键。`,
};
