import type { isrProposal as english } from './isr-proposal';
import type { Translation } from '#i18n/messages';

/** Chinese of isr-proposal.ts. */
export const isrProposal: Translation<typeof english> = {
  neverCaughtUp: '该 follower 在这个 leader epoch 中从未追上。',
  slowLeader: '拖慢拉取的是 leader 自己的慢磁盘。',
  lagging: (ago, limit) => `该 follower 上次追上是在 ${ago} 之前，上限为 ${limit}。`,
  reached: (end, highWatermark) => `该 follower 的 LEO（${end}）已到达高水位（${highWatermark}）。`,
  reachedStart: (end, highWatermark, start) =>
    `该 follower 的 LEO（${end}）已到达高水位（${highWatermark}）和 leader epoch 的起点（${start}）。`,
  staleBrokerEpoch: '请求中的 broker epoch 已过时。',
  notController: '请求中的 epoch 比这个 controller 所知的新。',
  fencedLeaderEpoch: '请求中的 leader epoch 已过时。',
  invalidUpdateVersion: '请求中的 partition epoch 已过时。',
  ineligibleReplica: '提议的副本被隔离、正在关闭或已有新的 broker epoch。',
  newLeaderElected: '这次变更选出了另一个 leader。',
  invalidRequest: '请求与分区的当前状态不符。',
  operationNotAttempted: '先前的提议仍在途。',
  acceptedUnchanged: (leader, isr) =>
    `controller 接受 leader ${leader} 的 ISR ${isr}，它本来就已注册：没有变化。`,
  rejected: (leader, isr, error) =>
    `controller 以 ${error} 拒绝 broker ${leader} 提议的 ISR ${isr}。`,
  ignores: (leader) => `leader ${leader} 忽略 controller 的响应：元数据先前已了结这个提议。`,
  goesBack: (leader) => `broker ${leader} 放弃提议，恢复使用上次提交的 ISR。`,
  staysPending: (leader) => `broker ${leader} 保留未决的提议，等待元数据更新。`,
  asksAgain: (leader) => `broker ${leader} 重试 AlterPartition 请求。`,
  confirmedLate: (leader, isr, epoch) =>
    `leader ${leader} 得知它已在使用的 ISR ${isr} 现已登记：partition epoch ${epoch}。`,
  otherError: (error) => `错误为 ${error}。`,
  shrinkProposed: (leader, brokers) => `broker ${leader} 请求 controller 把 ${brokers} 移出 ISR。`,
  expansionProposed: (leader, brokers) =>
    `broker ${leader} 请求 controller 把 ${brokers} 加入 ISR。`,
  isrChanged: (leader, isr, previous) =>
    `broker ${leader} 现在使用 ISR ${isr}，不再是 ${previous}。`,
  isrKept: (leader, isr) => `broker ${leader} 继续使用 ISR ${isr}。`,
  confirmedByResponse: (epoch) => `controller 的响应确认了它，partition epoch 为 ${epoch}。`,
  confirmedByMetadata: (epoch) => `元数据更新确认了它，partition epoch 为 ${epoch}。`,
};
