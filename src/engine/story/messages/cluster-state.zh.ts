import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { clusterState as english } from './cluster-state';

export const clusterState: Translation<typeof english> = {
  noLeader: '分区没有 leader。',
  twoLeaders: (who) => `${who} 都以为自己是 leader。`,
  registeredLeader: (leader) => `controller 选出的是 broker ${leader}。`,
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
  writesWait: '写入正在等待。',
  writesWaitBecause: (obstacle) => joined('写入正在等待，因为', obstacle, '。'),
  consumerWaitsBecause: (obstacle) => joined('消费者读不到记录，因为', obstacle, '。'),
  down: (who) => `${who} 已停止运行。`,
  paused: (who) => `${who} 已暂停。`,
  diskFault: (who) => `${who} 有磁盘故障。`,
  controllerAbsent: (how) => `controller ${how}。`,
  clients: '客户端',
  faultyLink: (one, other) => joined(one, '与', other, '之间的链路不通。'),
  slowLink: (one, other) => joined(one, '与', other, '之间的链路很慢。'),
  faultyLinks: (node) => joined(node, '有多条链路不通。'),
  slowLinks: (node) => joined(node, '有多条链路很慢。'),
  networkFaults: '多条链路有故障。',
};
