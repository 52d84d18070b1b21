import type { Translation } from '#i18n/messages';
import type { diskWhy as english } from './disk-why';

/** Chinese of disk-why.ts. */
export const diskWhy: Translation<typeof english> = {
  onlyDisk: (broker) => `broker ${broker} 的磁盘`,
  oneDisk: (broker, dir) => `broker ${broker} 的日志目录 ${dir} 所在的磁盘`,
  failed: (disk) => `${disk}已发生故障。`,
  full: (disk) => `${disk}已写满。`,
  slow: (disk, time) =>
    `${disk}很慢。follower 在其中追加、或 leader 为 follower 读取，都需要 ${time}。真实的磁盘还会拖慢 leader 自己的追加，模型中则不会。`,
  repaired: (disk) => `${disk}已修复，重启之后才会再次使用。`,
  notNoticed: 'broker 要到下一次追加或写高水位检查点时才会发现。',
  halted: (broker) => `存放元数据日志的目录出现 I/O 错误，broker ${broker} 已终止运行。`,
  replicaOffline: (broker, dir) => `日志目录 ${dir} 出现 I/O 错误，broker ${broker} 的副本已离线。`,
  servesNothing: 'broker 仍在运行，但既不拉取也不提供这个分区。请求会得到 KAFKA_STORAGE_ERROR。',
  notReported: 'controller 还不知道这个目录已离线。',
  restartIsUnclean:
    '修复并重启之后，副本才会恢复。这次重启算作非正常关闭，broker 会因此被移出 ELR。',
  inIsrLeaderOffline: (broker) =>
    `broker ${broker} 在 ISR 中，但 leader 的副本离线期间它无法拉取。`,
  outsideLeaderOffline: (broker) =>
    `broker ${broker} 不在 ISR 中。leader 的副本离线期间，它无法重新加入。`,
  inOfflineLogDir: '的副本位于离线的日志目录中',
  stillAwaited: (broker, until) =>
    `broker ${broker} 已离开 ISR，但没有被隔离，所以 leader 仍在等它。超过 replica.lag.time.max.ms 后等待结束（${until}）。`,
  partitionFailed: (broker) =>
    `broker ${broker} 的拉取线程已把该分区标记为失败。只有新的 leader epoch 或重启才能恢复拉取。`,
  appending: (broker, until) =>
    `broker ${broker} 正在向慢磁盘追加，期间不会向这个 leader 拉取。追加的结束时间：${until}。`,
  reading: (leader, broker, until) =>
    `leader（broker ${leader}）正在为 broker ${broker} 的拉取读取慢磁盘。读取的结束时间：${until}。`,
  followerThrottled: (broker) =>
    `broker ${broker} 已超过 follower.replication.throttled.rate，它的拉取暂不包含该分区。`,
  leaderThrottled: (leader, broker) =>
    `broker ${leader} 已超过 leader.replication.throttled.rate，不向 ISR 之外的 broker ${broker} 发送记录。`,
};
