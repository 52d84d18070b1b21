import type { Translation } from '#i18n/messages';
import type { preview as english } from './preview';

export const preview: Translation<typeof english> = {
  becomesLeader: (broker) => `broker ${broker} 成为 leader`,
  losesLeader: '分区失去 leader',
  leavesIsr: (brokers) => `${brokers} 离开 ISR`,
  joinsIsr: (brokers) => `${brokers} 加入 ISR`,
  truncates: (broker) => `broker ${broker} 截断自己的日志`,
  reassigned: (brokers) => `分区的副本最终位于 ${brokers}`,
  watermarkAdvances: '高水位前进',
  earlierWriteAcknowledged: '一次等待中的写入得到确认',
  earlierWriteFails: (error) => `一次写入失败，错误为 ${error}`,

  acknowledged: '写入得到确认',
  unacknowledged: '写入被发出，生产者不等待响应',
  rejected: (error) => `写入被拒绝，错误为 ${error}`,
  fails: (error) => `写入失败，错误为 ${error}`,
  reads: (value) => `消费者从${value}开始读到已提交的记录`,

  after: (clause, time) => `约 ${time} 后，${clause}`,
  andRecordsAreLost: (clause) => `${clause}，已确认的记录丢失`,
  andWritesAreRejected: (clause, error) => `${clause}，写入以 ${error} 被拒绝`,

  withError: (clause, error) => `${clause}（${error}）。`,
  alsoIn: (partitions) => `${partitions} 的 leader 或 ISR 也会变化。`,
  stalledIn: (partitions) => `${partitions} 的写入会停顿。`,
  lostIn: (partitions) => `${partitions} 中已确认的记录丢失。`,
  offlineIn: (partitions) => `没有副本能担任 ${partitions} 的 leader。`,
  rejectedIn: (partitions) => `${partitions} 拒绝 acks=all 的写入。`,
  leaderStays: '原本将要发生的 leader 变更不再发生。',
  staysInIsr: (brokers) => `${brokers} 留在 ISR 中。`,
  staysOutOfIsr: (brokers) => `${brokers} 仍在 ISR 之外。`,
  watermarkStalls: '高水位停止前进。',
  waitsForFollowers: '写入被追加到日志，等待 follower 拉取。',
  noAcknowledgement: (time) => `写入在 ${time} 内得不到确认。`,
  noResponse: (time) => `请求在 ${time} 内得不到响应。`,
  nothingWithin: (time) => `接下来的 ${time} 内，leader 和 ISR 都不变。`,
  halts: (broker) => `broker ${broker} 终止运行。`,
  takesOffline: (broker, dir) => `broker ${broker} 将日志目录 ${dir} 下线。`,
  haltsAtStart: (broker) => `broker ${broker} 会立即再次终止运行。请先修复它的磁盘。`,
  startsWithout: (broker, dir) =>
    `broker ${broker} 会启动，但日志目录 ${dir} 会立即下线。请先修复它的磁盘。`,
  writesStall: '写入会停顿。',
  stillCopying: (time) => `${time} 后，被限流的重新分配仍在复制。`,
  outpaced: (time) =>
    `${time} 后重新分配仍未完成，因为生产者写入比新副本复制更快。同步的 follower 也会占用限流额度。`,
};
