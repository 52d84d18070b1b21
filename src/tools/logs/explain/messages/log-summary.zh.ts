import type { Translation } from '#i18n/messages';
import type { logSummary as english } from './log-summary';

/** Chinese of log-summary.ts. */
export const logSummary: Translation<typeof english> = {
  unclean: (count) => `发生了 ${count} 次 unclean 选举，已确认的记录可能丢失。`,
  leaderlessTimes: (count) => `分区有 ${count} 次没有 leader。`,
  belowMinFor: (duration) =>
    `ISR 有${duration} 小于 min.insync.replicas，这会阻止 acks=all 的写入。`,
  belowMinTimes: (count) =>
    `ISR 有 ${count} 次小于 min.insync.replicas，这会阻止 acks=all 的写入。`,
  assumesMinIsr: (minimum) => `这里假定 min.insync.replicas=${minimum} 适用于该主题。`,
  writesRejected: '有写入被拒绝，错误为 NOT_ENOUGH_REPLICAS。',
  truncated: '有副本通过截断日志删除了记录。',
  leaderMoved: (order) => `Leader 发生了转移：broker ${order}。`,
  leaderMovedOften: (count) => `Leader 转移了 ${count} 次。`,
  flapping: (broker, count) => `Broker ${broker} 反复进出 ISR：共离开 ${count} 次。`,
  lagged: (brokers) => `Leader 因落后而将 ${brokers} 移出了 ISR。`,
  removed: (brokers) => `Controller 将 ${brokers} 移出了 ISR。`,
  left: (brokers) => `${brokers} 离开过 ISR。`,
  outOfDateLeader: '有 broker 依据过时的状态以 leader 身份行事。',
  openProposal: '这些日志行以一次 ISR 变更提议结束，没有显示它是否已提交。',
  noState: '这些日志行提到了这个分区，但没有显示它的 leader 或 ISR。',
  atTheEnd: (sentences) => `最后的状态：${sentences}`,
  allInSync: (leader, isr) => `Broker ${leader} 是 leader，所有副本（${isr}）均已同步。`,
  atMinIsr: (minimum) =>
    `ISR 恰好等于 min.insync.replicas=${minimum}。再失去一个成员就会阻止 acks=all 的写入。`,
  writesIfMinIsr: (size) =>
    `min.insync.replicas 未知。只有它不超过 ${size} 时，acks=all 的写入才会成功。`,
  singleReplica: '分区只有一个副本，该 broker 离线时分区也会离线。',
  lastInSync: '只有 leader 处于同步状态，该 broker 故障时分区就会离线。',
  notBack: (brokers) => `没有任何日志行显示 ${brokers} 回到了 ISR。`,
  leaderLost: (brokers) => `${brokers} 在担任 leader 时丢失了会话。`,
  minIsrTooHigh: (minimum, replicas) =>
    `min.insync.replicas=${minimum} 大于副本因子 ${replicas}。较旧的 Kafka 版本会因此拒绝所有 acks=all 的写入。`,
  gaps: (count) => `这些日志行有 ${count} 处缺口，实际发生的事比显示的更多。`,
  contradictions: (count) => `这些日志行有 ${count} 处相互矛盾。`,
  omitted: (count) => `历史太长，无法全部保留，最早的 ${count} 个状态已被略去。`,
  minutes: (count) => `${count} 分钟`,
  hours: (count) => `${count} 小时`,
  orderUnknown: '部分输入没有时间，因此它相对于其他日志行的先后未知。',
  disputed: (output, other) =>
    `最后一份 describe 或 kcat 输出显示 ${output}，而其他日志行最后显示 ${other}。两者都可能更新，因此以较差的一个作为最后的状态。`,
  shortLeader: (leader) => `leader 为 ${leader}`,
  shortNoLeader: '没有 leader',
  minIsrChanged: 'min.insync.replicas 可能被修改过，因此摘要可能遗漏被阻止的写入。',
  deleted: '该主题已被删除。',
  recreated: '该主题被删除后又重新创建。',
  reassignmentCompleted: '一次副本重新分配已完成。',
  about: (length) => `约 ${length}`,
};
