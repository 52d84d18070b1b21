import type { Translation } from '#i18n/messages';
import type { replicaEvents as english } from './replica-events';

/** Chinese of replica-events.ts. */
export const replicaEvents: Translation<typeof english> = {
  started: (replicas) => `controller 开始把分区重新分配到 ${replicas}。`,
  waitsFor: (brokers) => `重新分配要等 ${brokers} 加入 ISR。`,
  reassigned: (replicas) => `controller 把副本改为 ${replicas}。`,
  completed: (replicas) => `到 ${replicas} 的重新分配已完成。`,
  cancelled: (replicas) => `controller 取消重新分配，副本变为 ${replicas}。`,
  accepted: (replicas) => `controller 已接受到 ${replicas} 的重新分配。`,
  invalid: (replicas) =>
    `到 ${replicas} 的重新分配失败：INVALID_REPLICA_ASSIGNMENT。请至少指定一个已注册的 broker，且不要重复。`,
  cancellationAccepted: 'controller 确认重新分配已取消。',
  nothingToCancel: '取消失败：NO_REASSIGNMENT_IN_PROGRESS。',
  cancellationUnclean:
    '取消失败：INVALID_REPLICA_ASSIGNMENT。原有副本都不在 ISR 中，而且未启用 unclean 选举。',
  replicaDeleted: (broker) => `broker ${broker} 得知自己不再是副本，于是删除日志。`,
  deleteRecords: (broker, offset) =>
    `broker ${broker} 删除偏移量 ${offset} 之前的记录，日志起始偏移量随之前移。`,
  retention: (broker, offset) =>
    `保留策略删除了 broker ${broker} 的过期日志段。它的日志现在从偏移量 ${offset} 开始。`,
  leader: (broker, offset) => `broker ${broker} 跟随 leader，把日志起始偏移量提高到 ${offset}。`,
  behindLeader: (broker, offset) =>
    `broker ${broker} 从偏移量 ${offset} 开始一份空日志。leader 已删除更早的所有记录。`,
  recordsDeleted: (offset) =>
    `DeleteRecords 成功，低水位为 ${offset}。未被隔离的 broker 上的副本都不再提供更早的记录。`,
  deletionAboveHighWatermark: (offset) =>
    `DeleteRecords 失败：OFFSET_OUT_OF_RANGE，因为偏移量 ${offset} 高于高水位。`,
  deletionTimedOut: 'DeleteRecords 等待 follower 超时。leader 上的记录仍然已被删除。',
  deletionFailed: (broker, error) => `DeleteRecords 在 broker ${broker} 上失败：${error}。`,
  throttleSet: (rate) => `向新副本的复制被限流到 ${rate}。`,
  throttleRemoved: '限流已解除。',
  leaderThrottles: (leader, follower) =>
    `broker ${leader} 已用完限流速率，broker ${follower} 暂时拿不到记录。`,
  followerThrottles: (follower) => `broker ${follower} 已用完限流速率，暂停复制。`,
};
