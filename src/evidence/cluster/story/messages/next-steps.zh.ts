import type { Translation } from '../../../../i18n/messages';
import type { nextSteps as english } from './next-steps';

/** Chinese of next-steps.ts. */
export const nextSteps: Translation<typeof english> = {
  underReplicated: '列出当前副本不足的分区。',
  belowMinIsr: '列出当前 ISR 小于 min.insync.replicas 的分区。',
  offline: '列出当前没有 leader 的分区。',
  describeAll: '显示所有分区的 leader、副本和 ISR。',
  describeTopic: (topic) => `显示 ${topic} 的 leader、副本和 ISR。`,
  topicSettings: (topic) => `显示 ${topic} 的配置。`,
  liveBrokers: '列出在线的 broker 及其可用区。',
  logDirectories: (brokers) => `显示 ${brokers} 的日志目录及其错误。`,
  fetcherLines: (follower, leader) =>
    `在 broker ${follower} 上查找从 broker ${leader} 拉取时的错误。`,
  reassignments: '列出正在进行的重分配。',
  consumerGroups: '查找偏移量超出日志末端的消费者组。',
  preferredElection: '把 leader 身份交还给首选 leader。切换时，最近的 acks=1 写入可能丢失。',
  uncleanElection: (partition) =>
    `万不得已时，为 ${partition} 选举一个未同步的副本。这可能丢失已确认的记录。`,
  lowerMinIsr: (topic) =>
    `万不得已时，让 ${topic} 以更少的副本接受写入。此后再发生一次故障就可能丢失已确认的记录，事后请改回原值。`,
  looks: '只读',
  changes: '会更改集群',
  losesData: '可能丢失数据',
};
