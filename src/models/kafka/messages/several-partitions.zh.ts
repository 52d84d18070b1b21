import type { severalPartitions as english } from './several-partitions';
import type { Translation } from '#i18n/messages';

/** Chinese of several-partitions.ts. */
export const severalPartitions: Translation<typeof english> = {
  opened: (brokers, partitions) => `集群启动，${brokers} 个 broker 上共有 ${partitions} 个分区。`,
  alsoIn: (partitions) => `${partitions} 中也有类似的事件。`,

  crashed: (broker) => `broker ${broker} 崩溃。`,
  stillRegistered: (partitions) => `controller 仍把它记为 ${partitions} 的 leader。`,
  learns: (broker) => `broker ${broker} 得知了自己的新角色。`,
  leads: (partitions) => `它是 ${partitions} 的 leader。`,
  leadsNone: '它不是任何分区的 leader。',

  causeAndEffect: (cause, effect) => `${cause}，${effect}`,
  fenced: (broker) => `broker ${broker} 被隔离`,
  unfenced: (broker) => `broker ${broker} 被解除隔离`,
  shutdown: (broker) => `broker ${broker} 获准关闭`,
  registered: (broker) => `broker ${broker} 重新注册`,
  unregistered: (broker) => `broker ${broker} 被注销`,
  alterPartition: (broker) => `controller 接受了 broker ${broker} 的提议`,
  preferredElection: 'controller 举行首选副本选举',
  uncleanElection: 'controller 举行 unclean 选举',
  reassignment: 'controller 接受了副本重分配',
  reassignmentCancelled: 'controller 取消了副本重分配',
  minIsrChanged: 'controller 修改了 min.insync.replicas',
  created: 'controller 创建了主题',
  elected: (partitions) => `${partitions} 有了新的 leader`,
  offline: (partitions) => `${partitions} 离线`,
  shrank: (partitions) => `${partitions} 的 ISR 收缩`,
  grew: (partitions) => `${partitions} 的 ISR 扩张`,
  changed: (partitions) => `${partitions} 发生变化`,
  notPreferred: (partitions) => `${partitions} 的 leader 仍不是首选副本。`,
  noLeaderFor: (partitions) => `没有副本能担任 ${partitions} 的 leader。`,
  rejecting: (partitions) => `${partitions} 的同步副本太少，所以 acks=all 的写入会被拒绝。`,
  logDirOffline: (broker) => `broker ${broker} 报告一个日志目录离线`,
  logDirAssigned: (broker) => `broker ${broker} 报告它选择的日志目录`,
};
