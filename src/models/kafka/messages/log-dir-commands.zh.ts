import type { logDirCommands as english } from './log-dir-commands';
import type { Translation } from '#i18n/messages';

/** Chinese of log-dir-commands.ts. */
export const logDirCommands: Translation<typeof english> = {
  logDirOf: (broker) => `broker ${broker} 的日志目录`,
  numberedLogDirOf: (broker, dir) => `broker ${broker} 的日志目录 ${dir}`,
  failLogDirName: '使日志目录故障',
  failLogDir: (dir) => `使 ${dir} 发生故障。`,
  fillLogDirName: '写满日志目录',
  fillLogDir: (dir) => `写满 ${dir}。`,
  slowLogDirName: '使日志目录变慢',
  slowLogDir: (dir, time) => `使 ${dir} 变慢，每次副本拉取耗时 ${time}。`,
  repairLogDirName: '修复日志目录',
  repairLogDir: (dir) => `修复 ${dir}。`,
  dirLabel: '目录',
  dirHint: '0 或 1。留空表示目录 0，元数据日志也在其中。',
  delayLabel: '延迟（ms）',
  delayHint: 'follower 在其中追加、或 leader 为 follower 读取所需的时间。',
  failFetcherPartitionName: '使拉取线程中的一个分区失败',
  failFetcherPartition: (broker) => `使该分区在 broker ${broker} 的拉取线程中失败。`,
};
