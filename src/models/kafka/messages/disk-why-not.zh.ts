import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { diskWhyNot as english } from './disk-why-not';

/** Chinese of disk-why-not.ts. */
export const diskWhyNot: Translation<typeof english> = {
  onlyDisk: (broker) => `broker ${broker} 的磁盘`,
  oneDisk: (broker, dir) => `broker ${broker} 的日志目录 ${dir}`,
  failed: (disk) => joined(disk, '已发生故障'),
  full: (disk) => joined(disk, '已写满'),
  halted: (broker) => `broker ${broker} 因 I/O 错误终止了运行`,
  offlineUntilRestart: (disk) => joined(disk, '已修复，但重启之前仍然离线'),
  leaderOffline: (broker) => `leader（broker ${broker}）的副本已离线`,
  stillAwaited: (broker) =>
    `broker ${broker} 的副本已离线，但该 broker 没有被隔离，leader 仍在等它`,
  partitionFailed: (broker) => `broker ${broker} 的拉取线程已把该分区标记为失败`,
  slowAppend: (disk, time) => joined(disk, `每次追加耗时 ${time}`),
  slowRead: (disk, time) => joined('leader 每次读取', disk, `耗时 ${time}`),
  slowIoUnderWay: (broker) => `broker ${broker} 仍在等待它的磁盘`,
  throttled: (broker, rate, end, needed) =>
    `broker ${broker} 被限流到 ${rate}，已到达偏移量 ${end}，需要到达 ${needed}`,
  outpaced: (broker) => `同步的 follower 也占用限流额度，broker ${broker} 的复制比生产者的写入还慢`,
  reassignmentWaits: '重分配无法完成',
  repair: (disk) => joined('修复', disk),
  repairAndRestart: (disk) => joined('修复', disk, '，然后重启该 broker'),
  shutDownAndStart: (broker) => `关闭 broker ${broker}，再启动它`,
  awaitLagThenProduce: (time) =>
    `等待 ${time}，直到超过 replica.lag.time.max.ms，然后再写入一条记录`,
  raiseThrottle: '把限流值提高到写入速率乘以 follower 数以上，或者放慢写入',
  awaitOrRaiseThrottle: '等待，或者提高限流值',
  awaitOrVerify: '等待，或者验证重分配以移除限流',
  onlyDelayed: (broker) => `慢磁盘只会拖慢 broker ${broker}，它一追上就会回到 ISR`,
  withinLagTime: (broker, time, limit) =>
    `broker ${broker} 的磁盘只耗时 ${time}，而落后时间上限是 ${limit}`,
};
