import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { commonFactors as english } from './common-factors';

/** Chinese of common-factors.ts. */
export const commonFactors: Translation<typeof english> = {
  manyBrokers: (count) => `${number(count)} 个 broker`,
  missingFollowers: (brokers) => `缺失的 follower 在 ${brokers} 上。`,

  absent: (brokers) => `在所有有 leader 的分区中，${brokers} 都不在 ISR 里。`,
  absentInLogs: (brokers) => `缺失的副本在 ${brokers} 上，日志中没有隔离或关闭之后恢复的记录。`,
  missingAfterDiskFailure: (brokers) =>
    `缺失的副本在 ${brokers} 上，那里有日志目录发生了故障。请先修复，等该 broker 的其他分区可以暂时离开它时再重启。在 KRaft 中，更换过的磁盘要在重启之前用 kafka-storage.sh format 格式化。`,
  listedAsFailed: (directory, broker) =>
    `kafka-log-dirs 报告 broker ${broker} 上的 ${directory} 有错误。`,
  absentAndOffline:
    '输出把那里的副本列为离线，或者没有列出该 broker，因此 broker 或其日志目录已不可用。',

  directory: (directory, broker) => `缺失的副本都在 broker ${broker} 的日志目录 ${directory} 中。`,
  topic: (topic) => `它们都属于主题 ${topic}。`,

  consumerGroups: '出故障的分区包括 __consumer_offsets，在此期间部分消费者组无法提交偏移量。',
  transactions: '出故障的分区包括 __transaction_state，在此期间部分事务无法开始或提交。',
  schemaRegistry: '出故障的分区包括 _schemas，在此期间 Schema Registry 无法注册 schema。',
  connect: '出故障的分区似乎包括 Kafka Connect 的内部主题，因此连接器可能无法保存状态。',
  leader: (leader) => `它们的 leader 都是 broker ${leader}。`,
  zone: (zone) => `缺失的 follower 都在可用区 ${zone}。`,
  findOutWhy: (brokers) => `请查明 ${brokers} 上的副本为什么不同步。如果数量正在减少，请等待。`,
  bringBack: (brokers) => `请检查 ${brokers} 是否在运行、能否连上其他节点，如果不能，请将其恢复。`,
};
