import { number } from '../../../../../i18n/format';
import type { Translation } from '../../../../../i18n/messages';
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
  absentInZone: (zone) => `这些 broker 都在可用区 ${zone}，可能是该可用区或其网络发生了故障。`,
  absentSuggests: () => '原因很可能是宕机或被隔离，也可能是刚刚重启或磁盘故障。',
  absentAndOffline:
    '输出把那里的副本列为离线，或者没有列出该 broker，因此 broker 或其日志目录已不可用。',

  follower: (broker) => `缺失的 follower 是 broker ${broker}。`,
  followerSuggests: (broker) =>
    `问题可能出在 broker ${broker} 自身：磁盘缓慢或故障、长时间停顿，或者它的网络。`,
  followerOtherwise: '也可能是它在宕机或重启之后追赶进度。',
  leader: (leader) => `它们的 leader 都是 broker ${leader}，缺失的 follower 各不相同。`,
  leaderSuggests: (leader) =>
    `问题可能出在 leader：磁盘缓慢或长时间停顿时，broker ${leader} 会移除健康的 follower。`,
  leaderOtherwise: '也可能是 leader 的网络有故障。',
  pair: (leader, follower) =>
    `它们的 leader 都是 broker ${leader}，缺失的 follower 都是 broker ${follower}。`,
  pairBothWays: (brokers) => `在每个分区中，${brokers} 都是一个任 leader，另一个缺失。`,
  pairBothWaysSuggests: '问题可能出在两者之间的网络，两个方向都受影响。',
  pairBothWaysOtherwise: '也可能是防火墙规则，或其中一方拒绝了对方的证书。',
  pairSuggests: (follower, leader) =>
    `问题可能出在从 broker ${follower} 到 broker ${leader} 的链路。`,
  pairOtherwise: (follower) =>
    `也可能是 broker ${follower} 的拉取线程卡住了，因为它对每个 leader 使用单独的线程。`,
  zone: (zone, brokers) => `缺失的 follower 都在可用区 ${zone}，位于 ${brokers} 上。`,
  zoneSuggests: '问题可能出在该可用区的网络。',
  zoneOtherwise: '也可能是共享存储有问题，或该可用区的 broker 刚刚重启。',
  directory: (directory, broker) => `缺失的副本都在 broker ${broker} 的日志目录 ${directory} 中。`,
  directorySuggests: '可能是磁盘已满或发生故障。',
  directoryOtherwise: '也可能只是磁盘缓慢。',
  topic: (topic) => `它们都属于主题 ${topic}。`,
  topicSuggests: '可能是该主题的写入量突增。',
  topicOtherwise: '也可能是遗留了复制限流。',
  notCaughtUp: (brokers) => `${brokers} 此前曾不可用，可能还没有追上。`,
  notCaughtUpOtherwise: '如果数量没有下降，也可能是限流或 leader 缓慢。',
  nothingInCommon:
    '没有哪个 broker、可用区、日志目录或主题特别突出，可能是整个集群过载，或有几个互不相关的故障。',

  consumerGroups: '出故障的分区包括 __consumer_offsets，在此期间部分消费者组无法提交偏移量。',
  transactions: '出故障的分区包括 __transaction_state，在此期间部分事务无法开始或提交。',
  schemaRegistry: '出故障的分区包括 _schemas，在此期间 Schema Registry 无法注册 schema。',
  connect: '出故障的分区似乎包括 Kafka Connect 的内部主题，因此连接器可能无法保存状态。',
};
