import type { Translation } from '#i18n/messages';
import type { clusterState as english } from './cluster-state';

export const clusterState: Translation<typeof english> = {
  noLeader: '分区没有 leader，正在等待一个可以当选的副本。',
  absentLeader: (leader, how) => `broker ${leader} ${how}，但仍是登记的 leader。`,
  isDown: '已停止运行',
  isPaused: '已暂停',
  belowMinIsr: (isr, least) => `ISR ${isr} 小于 min.insync.replicas（${least}）。`,
  absentInIsr: (who, _count, how) => `${who} ${how}，但仍在 ISR 中。`,
  behindInIsr: (who) => `${who} 没有跟上 leader，但仍在 ISR 中。`,
  outOfIsr: (leader, who) => `broker ${leader} 是 leader，${who} 不在 ISR 中。`,
  inSync: (leader) => `broker ${leader} 是 leader，所有副本都在 ISR 中。`,
  allInSync: (partitions) => `全部 ${partitions} 个分区都有 leader 和完整的 ISR。`,
  alsoIn: (partitions) => `同类问题也影响到 ${partitions}。`,
  noWrites: '目前没有写入成功。',
  noWritesIn: (partitions) => `${partitions} 目前没有写入成功。`,
  down: (who) => `${who} 已停止运行。`,
  paused: (who) => `${who} 已暂停。`,
  diskFault: (who) => `${who} 有磁盘故障。`,
  controllerAbsent: 'controller 没有在运行。',
  networkFault: '网络故障仍在持续。',
  quietFor: (duration) => `${duration}内没有任何变化。`,
};
