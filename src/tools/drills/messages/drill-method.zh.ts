import type { Translation } from '#i18n/messages';
import type { drillMethod as english } from './drill-method';

export const drillMethod: Translation<typeof english> = {
  foundEarlier: '在这里，方法中更靠前的问题已经有了发现。',
  allReport: '告警时，每个 broker 都在上报指标。',
  someSilent: (brokers) => `告警时，${brokers} 没有上报指标。`,
  controllerActive: '与所有演练一样，当时有活跃的 controller。',
  noneRestarted: '上报指标的 broker 都没有重启过。',
  someRestarted: (brokers) => `${brokers} 的 Uptime 不足一分钟。`,
  noDirectory: '没有 broker 报告离线的日志目录。',
  someDirectory: (brokers) => `${brokers} 有一个日志目录离线。`,
  noneMissing: '有 leader 的分区，其 ISR 都是完整的。',
  leaderMisses: (leader, followers) => `Leader ${leader} 缺少 ${followers}。`,
  noSetting: '没有过高的下限，也没有正在迁移的副本。',
  tooSmall: (partitions) => `${partitions} 的下限超过了副本数。`,
  moving: (partitions) => `${partitions} 有一个副本正在迁移。`,
};
