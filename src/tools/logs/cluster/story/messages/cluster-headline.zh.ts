import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterHeadline as english } from './cluster-headline';

/** Chinese of cluster-headline.ts. */
export const clusterHeadline: Translation<typeof english> = {
  twoSentences: (first, second) => `${first}。${second}`,
  truncated: (offsets, count) =>
    `${number(count)} 个分区至少有 ${number(offsets)} 个偏移量被截断，其中可能有已确认的记录`,
  someTruncated: (count) => `${number(count)} 个分区有记录被截断，这些记录可能已被确认`,
  hadUncleanElection: (count) => `${number(count)} 个分区发生过 unclean 选举，已确认的记录可能丢失`,
  mayHaveHadUncleanElection: (count) => `${number(count)} 个分区可能发生过 unclean 选举`,
  wasOffline: (count) => `至少 ${number(count)} 个分区曾经离线`,
  wasBelowMinIsr: (count) => `至少 ${number(count)} 个分区的 ISR 曾小于 min.insync.replicas`,
  wereBlocked: (partition, hasOthers) =>
    `对 ${partition} ${hasOthers ? '等分区' : ''}的 acks=all 写入曾受阻`,
  someWereBlocked: '部分使用 acks=all 的写入曾受阻',
  mayHaveBeenBlocked: '使用 acks=all 的写入可能曾受阻',
  seenAt: (harm, time) => `${harm}（见于 ${time}）`,
  wasUnderReplicated: (count) => `至少 ${number(count)} 个分区曾经副本不足`,
  deletedOffline: (count) => `${number(count)} 个分区未见恢复就被删除`,

  offline: (count) => `目前 ${number(count)} 个分区离线`,
  mayBeOffline: (count) => `${number(count)} 个分区可能仍然离线`,
  rejectWrites: (count) => `目前 ${number(count)} 个分区拒绝 acks=all 写入`,
  mayRejectWrites: (count) => `${number(count)} 个分区可能仍在拒绝 acks=all 写入`,
  underReplicated: (count) => `目前 ${number(count)} 个分区副本不足`,
  mayBeUnderReplicated: (count) => `${number(count)} 个分区可能仍然副本不足`,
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
    '缺少各 broker 的 state-change.log，controller 执行的选举和移除大多看不到，因此数量可能偏少。请添加该日志。',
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
  withLongest: (harm, length) => `${harm}（最长一次${length}）`,
  offlineWithoutEvent:
    '总数和图表也计入了下面没有对应事件的离线分区，因为宕机的 broker 不会写日志。',
};
