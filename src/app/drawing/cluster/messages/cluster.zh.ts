import type { cluster as english } from './cluster';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of cluster.ts. */
export const cluster: Translation<typeof english> = {
  healthy: '正常',
  underReplicated: '副本不足',
  belowMinIsr: '低于最小 ISR',
  offline: '离线',
  outOfSync: '未同步',
  preferredFollower: 'follower，首选 leader',
  preferredShort: '首选副本',
  replicaList: (brokers) => `副本：${brokers}`,
  stopping: '关闭中',
  leads: (count) => `${count} 个 leader`,
  behind: (count) => `落后 ${count} 条`,
  operator: '运维人员',
  partitions: '分区',
  includingOffline: (count) => `其中 ${count} 个离线`,
  underReplicatedTooltip:
    'ISR 缺少副本的分区，与 kafka-topics 列出的一致。指标 UnderReplicatedPartitions 不计离线分区。',
  belowMinIsrTooltip:
    '有 leader、但 ISR 小于 min.insync.replicas 的分区。它们拒绝 acks=all 的写入。',
  offlineTooltip: '没有 leader 的分区。',
  outcomeIn: (outcome, partition) => `${outcome}，${partition}`,
  lost: '✗ 丢失',
  openHint: '点击分区即可打开。',
  allPartitions: '所有分区',
  summary: (partitions, brokers) => `集群有 ${partitions} 个分区，分布在 ${brokers} 个 broker 上。`,
  partitionState: (name, state) => `分区 ${name}：${state}。`,
  openPartition: (name) => `已打开分区 ${name}。`,
  replica: (broker, role, end, highWatermark) =>
    `Broker ${broker} 上的副本：${role}，日志末端偏移量 ${end}，高水位 ${highWatermark}。`,
  leadsPartitions: (names) => `担任 leader 的分区：${names}。`,
  holdsReplicas: (names) => `持有副本的分区：${names}。`,
  offlineReplica: '离线',
  readByConsumer: '消费者在此读取',
  outpaced: '写入比新副本的复制更快',
};
