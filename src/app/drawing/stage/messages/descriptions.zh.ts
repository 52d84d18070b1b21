import type { descriptions as english } from './descriptions';
import type { Translation } from '#i18n/messages';

/** Chinese of descriptions.ts. */
export const descriptions: Translation<typeof english> = {
  noLeader: '没有 broker 担任 leader。',
  leader: (broker, epoch) => `Broker ${broker} 在 epoch ${epoch} 担任 leader。`,
  isr: (members, minimum) => `同步副本：${members}；acks=all 至少需要 ${minimum} 个。`,
  enclosure: '同步副本（ISR）：这些副本都有某条记录后，它才算已提交。',
  highWatermark: (offset) => `高水位 ${offset}。`,
  logEnd: (broker, offset) => `broker ${broker} 在 ${offset}`,
  logEnds: (list) => `日志末端：${list}。`,
  inIsr: '在 ISR 中',
  notInIsr: '不在 ISR 中',
  offsets: (end, highWatermark) => `日志末端偏移量 ${end}，高水位 ${highWatermark}`,
  record: (value, offset, broker, epoch, state) =>
    `记录 ${value}，位于 broker ${broker} 的偏移量 ${offset}，epoch ${epoch}，${state}。`,
  belowHighWatermark: '低于其高水位',
  aboveHighWatermark: '不低于其高水位',
  deleted: '已删除，低于日志起始偏移量',
  logStart: (offset) => `日志起始偏移量 ${offset}`,
  beingAdded: '重新分配正在添加此副本',
  beingRemoved: '重新分配正在移除此副本',
  justTruncated: '已被截断',
  leaderWatermark: (offset) => `高水位 ${offset}：低于它的记录已提交。`,
  replicaWatermark: (broker, offset) => `Broker ${broker} 所知的高水位是 ${offset}。`,
  controller: (state) => `Controller 状态：${state}。`,
  registration: (epoch, eligible, lastLeader) =>
    `分区 epoch ${epoch}。合格 leader 副本：${eligible}。最后已知 leader：${lastLeader}。`,
  recovering: '分区正在恢复。',
  messagesInFlight: '在途消息',
  windowName: '日志窗口',
  window: (first, last, count) => `偏移量 ${first} 到 ${last}，共 ${count} 条记录`,
  noQuorum: 'controller 没有多数派。',
  progress: (leader, follower, offset) =>
    `Broker ${leader} 知道 broker ${follower} 已有偏移量 ${offset} 之前的记录。`,
  noProgress: (leader, follower) =>
    `Broker ${leader} 成为 leader 后还没有收到 broker ${follower} 的拉取。`,
  holdsBack: '这个 follower 拖住了高水位。',
  doesNotCount: '高水位不等待这个 follower。',
  heldByMinIsr: 'ISR 小于 min.insync.replicas 时，高水位不能前进。',
};
