import type { logDirChecks as english } from './log-dir-checks';
import type { Translation } from '#i18n/messages';

/** Chinese of log-dir-checks.ts. */
export const logDirChecks: Translation<typeof english> = {
  oneCountPerBroker: (brokers) => `请为每个 broker 给出日志目录的数量，共 ${brokers} 个`,
  oneOrTwo: '一个 broker 有一个或两个日志目录',
  noSecondLogDir: (broker) => `没有带两个日志目录的 broker ${broker}`,
  noReplicas: (broker) => `broker ${broker} 上没有副本`,
  noReplicaOf: (broker, partition, own) =>
    `broker ${broker} 上没有 ${partition} 的副本，只有 ${own} 的副本`,
  hasOneLogDir: (broker, dir) => `broker ${broker} 没有日志目录 ${dir}，只有目录 0`,
  hasTwoLogDirs: (broker, dir) => `broker ${broker} 没有日志目录 ${dir}，只有目录 0 和 1`,
  isBroken: (broker) => `必须先修复 broker ${broker} 的这个日志目录`,
  isHealthy: (broker) => `broker ${broker} 的这个日志目录无需修复`,
  needsRestart: (broker) => `这个日志目录已经修复，broker ${broker} 重启后就会恢复`,
  doesNotFetch: (broker) => `broker ${broker} 没有在拉取这个分区`,
};
