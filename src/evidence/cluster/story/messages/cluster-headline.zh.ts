import { number } from '../../../../i18n/format';
import type { Translation } from '../../../../i18n/messages';
import type { clusterHeadline as english } from './cluster-headline';

/** Chinese of cluster-headline.ts. */
export const clusterHeadline: Translation<typeof english> = {
  but: (past, present) => `${past}，但${present}`,
  both: (past, present) => `${past}，${present}`,

  hadUncleanElection: (count) => `${number(count)} 个分区发生过 unclean 选举`,
  mayHaveHadUncleanElection: (count) => `${number(count)} 个分区可能发生过 unclean 选举`,
  wentOffline: (count) => `${number(count)} 个分区曾经离线`,
  atLeast: (length) => `${length} 以上`,
  upTo: (length) => `${length}（最长）`,
  wasDown: (brokers, _size, length) => `${brokers} 曾宕机 ${length}`,
  wasAway: (brokers, _size, length) => `${brokers} 曾不可用 ${length}`,
  wasAwayOften: (brokers, _size, times, mayBeMore, length) =>
    `${brokers} 曾${mayBeMore ? '至少' : ''} ${times} 次不可用，最长 ${length}`,
  outageTookOffline: (brokers, count) => `${brokers} 不可用曾使 ${number(count)} 个分区离线`,
  deletedOffline: (count) => `${number(count)} 个分区未见恢复就被删除`,
  restartTookOffline: (count) => `滚动重启曾使 ${number(count)} 个分区离线`,
  restartBlockedWrites: (count) => `滚动重启曾阻止 ${number(count)} 个分区的写入`,
  removedFollowers: (leader, count) =>
    `broker ${leader} 曾把 follower 移出 ${number(count)} 个 ISR`,
  fenced: (brokers) => `${brokers} 被隔离`,
  sessionLost: (brokers) => `${brokers} 从 ZooKeeper 中消失`,
  shutdown: (brokers) => `${brokers} 被关闭`,
  logDirFailed: (brokers) => `${brokers} 的日志目录发生故障`,
  rollingRestart: (brokers) => `${brokers} 依次重启`,
  leftIsrs: (brokers, count) => `${brokers} 曾离开 ${number(count)} 个 ISR`,

  offline: (count) => `目前 ${number(count)} 个分区离线`,
  stillOffline: (count) => `目前仍有 ${number(count)} 个离线`,
  mayBeOffline: (count) => `${number(count)} 个分区可能仍然离线`,
  rejectWrites: (count) => `目前 ${number(count)} 个分区拒绝 acks=all 写入`,
  mayRejectWrites: (count) => `${number(count)} 个分区可能仍在拒绝 acks=all 写入`,
  underReplicated: (count) => `目前 ${number(count)} 个分区副本不足`,
  mayBeUnderReplicated: (count) => `${number(count)} 个分区可能仍然副本不足`,
  missing: (count, brokers) => `目前 ${number(count)} 个分区缺少 ${brokers} 上的副本`,
  mayBeMissing: (count, brokers) => `${number(count)} 个分区目前可能缺少 ${brokers} 上的副本`,
  logsEndWell: '日志结束时没有分区副本不足',
  outputInDoubt: '输出无法证明集群是健康的',
  unknown: '当前状态未知',
  leadsAll: (broker, count) => `broker ${broker} 是全部 ${number(count)} 个分区的 leader`,
  healthy: (count) => `目前全部 ${number(count)} 个分区副本齐全`,

  brokers: (count) => `${number(count)} 个 broker`,
  brokersInZones: (count, zones) => `${number(count)} 个 broker，分布在 ${zones} 个可用区`,
  partitions: (count) => `${number(count)} 个分区`,
  partitionsAndDeleted: (count, deleted) =>
    `${number(count)} 个分区，另有 ${number(deleted)} 个已删除`,
  noStateChangeLog:
    '缺少各 broker 的 state-change.log，controller 执行的选举和移除大多看不到，因此数量偏少。请添加该日志。',
  noLogOf: (brokers) =>
    `输入中没有来自 ${brokers} 的 state-change.log 日志行。如果漏掉了该日志，数量可能偏少。`,
  gapToOutput: '有些变化只出现在输出中，因此图表显示的时间可能晚于实际发生的时间。',
  outdatedOutput: (count) =>
    `输出早于日志，因此 ${number(count)} 个分区显示的是日志中最后的状态。请重新 describe 主题。`,
  shortAtStart: (count) =>
    `${number(count)} 个分区在日志中首次出现时就已副本不足，因此可能遗漏或低估了某次故障。请添加更早的日志，包括 controller.log。`,
  onlyInLogs: (partitions) =>
    `只有日志提到了 ${partitions}。如果该主题已被删除，请忽略有关它的结论。`,
  deletedButDescribed: (partitions) =>
    `日志显示 ${partitions} 已被删除。如果输出更早，请忽略有关已删除分区的结论。`,
  minIsrChanged: (count) =>
    `${number(count)} 个分区的 min.insync.replicas 可能被修改过，因此事件中可能遗漏被阻止的写入。`,
  undatedOffline: (count) =>
    `${number(count)} 个分区实际离线的时间可能比显示的更早，因为宕机的 broker 不会写日志。请添加当时的 controller.log。`,
  shortened: '部分分区只保留了最近的状态，因此图表和事件中的数量可能偏少。',
  period: (from, to) => `${from} 至 ${to}`,
};
