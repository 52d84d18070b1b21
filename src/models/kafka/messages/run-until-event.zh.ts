import type { runUntilEvent as english } from './run-until-event';
import type { Translation } from '#i18n/messages';

/** Chinese of run-until-event.ts. */
export const runUntilEvent: Translation<typeof english> = {
  append: (limit) => `让时钟走到有 broker 追加记录，最多 ${limit}。`,
  appendOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 追加记录，最多 ${limit}。`,
  acknowledgement: (limit) => `让时钟走到有写入得到确认，最多 ${limit}。`,
  acknowledgementOfBroker: (broker, limit) =>
    `让时钟走到 broker ${broker} 确认一次写入，最多 ${limit}。`,
  rejection: (limit) => `让时钟走到有请求被拒绝或写入失败，最多 ${limit}。`,
  rejectionOfBroker: (broker, limit) =>
    `让时钟走到 broker ${broker} 收发的某个请求被拒绝或失败，最多 ${limit}。`,
  truncation: (limit) => `让时钟走到有 broker 截断日志，最多 ${limit}。`,
  truncationOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 截断日志，最多 ${limit}。`,
  isrProposal: (limit) => `让时钟走到 leader 提议变更 ISR，最多 ${limit}。`,
  isrProposalOfBroker: (broker, limit) =>
    `让时钟走到 leader 提议针对 broker ${broker} 变更 ISR，最多 ${limit}。`,
  isrShrink: (limit) => `让时钟走到 ISR 收缩，最多 ${limit}。`,
  isrShrinkOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 离开 ISR，最多 ${limit}。`,
  isrExpand: (limit) => `让时钟走到 ISR 扩大，最多 ${limit}。`,
  isrExpandOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 加入 ISR，最多 ${limit}。`,
  election: (limit) => `让时钟走到选出 leader，最多 ${limit}。`,
  electionOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 当选 leader，最多 ${limit}。`,
  roleChange: (limit) => `让时钟走到有 broker 得知自己在新 leader epoch 中的角色，最多 ${limit}。`,
  roleChangeOfBroker: (broker, limit) =>
    `让时钟走到 broker ${broker} 得知自己在新 leader epoch 中的角色，最多 ${limit}。`,
  fenced: (limit) => `让时钟走到 controller 隔离某个 broker，最多 ${limit}。`,
  fencedOfBroker: (broker, limit) => `让时钟走到 controller 隔离 broker ${broker}，最多 ${limit}。`,
  unfenced: (limit) => `让时钟走到 controller 解除对某个 broker 的隔离，最多 ${limit}。`,
  unfencedOfBroker: (broker, limit) =>
    `让时钟走到 controller 解除对 broker ${broker} 的隔离，最多 ${limit}。`,
  shutdown: (limit) => `让时钟走到有 broker 完成受控关闭，最多 ${limit}。`,
  shutdownOfBroker: (broker, limit) => `让时钟走到 broker ${broker} 完成受控关闭，最多 ${limit}。`,
  writtenChoice: (condition) => `${condition}（文件中的条件）`,
};
