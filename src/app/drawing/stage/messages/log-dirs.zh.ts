import type { logDirs as english } from './log-dirs';
import type { Translation } from '#i18n/messages';

/** Chinese of log-dirs.ts. */
export const logDirs: Translation<typeof english> = {
  halted: '已终止',
  failed: '磁盘故障',
  full: '磁盘已满',
  slow: '磁盘变慢',
  repaired: '磁盘已修复',
  failedOne: (dir) => `磁盘 ${dir} 故障`,
  fullOne: (dir) => `磁盘 ${dir} 已满`,
  slowOne: (dir) => `磁盘 ${dir} 变慢`,
  repairedOne: (dir) => `磁盘 ${dir} 已修复`,
  notNoticed: 'broker 尚未发现',
  brokerHalted: 'broker 因此终止',
  brokerRuns: 'broker 继续运行',
  needsRestart: 'broker 需要重启',
  perFetch: (seconds) => `每次副本拉取 ${seconds} 秒`,
  append: '正在缓慢写入',
  read: '正在缓慢读取',
  takes: (seconds) => `需要 ${seconds} 秒`,
  inDirectory: (dir) => `位于磁盘 ${dir}`,
  disk: (dir) => `磁盘 ${dir}`,
  waits: '等待慢磁盘',
  waitsShort: '等待中',
  needsRestartShort: '需要重启',
  notNoticedShort: '尚未发现',
  fetcherFailed: '拉取失败',
};
