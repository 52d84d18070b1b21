import type { Translation } from '#i18n/messages';
import type { nextSteps as english } from './next-steps';

/** Chinese of next-steps.ts. */
export const nextSteps: Translation<typeof english> = {
  underReplicated: '列出当前副本不足的分区。',
  belowMinIsr: '列出当前 ISR 小于 min.insync.replicas 的分区。',
  offline: '列出当前没有 leader 的分区。',
  describeAll: '显示所有分区的 leader、副本和 ISR。',
  describeTopic: (topic) => `显示 ${topic} 的 leader、副本和 ISR。`,
  topicSettings: (topic) => `显示 ${topic} 的配置。`,
  topicOverrides: (topic) => `显示 ${topic} 覆盖的配置。`,
  liveBrokerIds: '列出在线的 broker。',
  diskLines: (brokers) => `在 ${brokers} 上查找磁盘错误。`,
  liveBrokers: '列出在线的 broker 及其可用区。',
  logDirectories: (brokers) => `显示 ${brokers} 的日志目录及其错误。`,
  fetcherLines: (follower, leader) =>
    `在 broker ${follower} 上查找从 broker ${leader} 拉取时的错误。`,
  reassignments: '列出正在进行的重分配。',
  consumerGroups: '查找偏移量超出日志末端的消费者组。',
  preferredElection: '把 leader 身份交还给首选 leader。切换时，最近的 acks=1 写入可能丢失。',
  uncleanElection: (partition) =>
    `万不得已时，如果 ${partition} 的同步副本和 ELR 中的副本都无法恢复，就选举一个未同步的副本。Kafka 会选择列表中第一个正在运行的副本，即使它的日志是空的，因此请先检查该日志。这可能丢失已确认的记录，甚至全部丢失。`,
  lowerMinIsr: (topic) =>
    `万不得已时，让 ${topic} 以更少的副本接受写入。此后再发生一次故障就可能丢失已确认的记录，事后请改回原值。`,
  clearsElr:
    '这项更改还会清空该主题的 ELR，此后 leader 发生故障时，其中的副本不能再通过干净的选举接替它。',
  inParts: (count) =>
    `KRaft controller 会拒绝一次超过 ${count} 个选举的请求，因此每个文件最多列出这么多分区，格式如 {"partitions": [{"topic": "orders", "partition": 0}]}。`,
  secured: (option) => `如果集群启用了安全认证，请加上 ${option} FILE。`,
  securedInAnyVersion: (version) =>
    `如果集群启用了安全认证，请加上 --admin.config FILE；从 Kafka ${version} 起请用 --command-config FILE。`,
  before: (version, command) => `Kafka ${version} 之前的版本请用：${command}`,
  needs: (version) => `需要 Kafka ${version} 或更高版本。`,
  looks: '只读',
  changes: '会更改集群',
  losesData: '可能丢失数据',
  truncatedLines:
    '在每个 broker 上列出所有截断，其中任何一次都可能删除了已提交的记录。没有“below high watermark”警告并不能说明没有丢失，因为崩溃过的 broker 只知道上一个检查点中的高水位。',
};
