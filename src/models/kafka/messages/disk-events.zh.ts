import type { diskEvents as english } from './disk-events';
import type { Translation } from '#i18n/messages';

/** Chinese of disk-events.ts. */
export const diskEvents: Translation<typeof english> = {
  onlyDisk: (broker) => `broker ${broker} 的磁盘`,
  oneDisk: (broker, dir) => `broker ${broker} 的日志目录 ${dir} 所在的磁盘`,
  diskFailed: (disk) => `${disk}发生故障。broker 要到下一次写入时才会发现。`,
  diskFull: (disk) => `${disk}已写满。broker 要到下一次写入时才会发现。`,
  diskSlow: (disk, time) =>
    `${disk}变慢。follower 在其中追加、或 leader 为 follower 读取，现在都需要 ${time}。`,
  diskRepaired: (disk) => `${disk}已修复。`,
  needsRestart: '该目录要到 broker 再次启动时才会恢复在线。',
  onlyLogDirOffline: (broker) => `broker ${broker} 唯一的日志目录出现 I/O 错误。`,
  metadataLogDirOffline: (broker) => `broker ${broker} 存放元数据日志的目录出现 I/O 错误。`,
  logDirOffline: (broker, dir) => `broker ${broker} 让日志目录 ${dir} 离线，自己继续运行。`,
  replicasOffline: (partitions) => `它不再提供和拉取 ${partitions}。`,
  halts: (broker) => `broker ${broker} 因磁盘问题终止运行，没有受控关闭。`,
  slowAppend: (broker, leader, time) =>
    `broker ${broker} 追加拉取到的记录需要 ${time}。在此之前，它不会再向 broker ${leader} 拉取。`,
  slowRead: (broker, follower, time) =>
    `broker ${broker} 为 broker ${follower} 读取记录需要 ${time}，后者只能等待。`,
  storageError: (broker) => `broker ${broker} 无法写入拉取到的记录，于是停止拉取该分区。`,
  exception: (broker) =>
    `broker ${broker} 的拉取线程把该分区标记为失败。要到新的 leader epoch 或重启之后才会再试。`,
  haltedNeedsRestart: '该 broker 已终止，需要重启。',
};
