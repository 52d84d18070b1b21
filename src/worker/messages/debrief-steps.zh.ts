import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { debriefSteps as english } from './debrief-steps';

export const debriefSteps: Translation<typeof english> = {
  operatorAsks: (command) => `运维人员下达命令：${command}`,
  writesWait: (time, obstacle) => joined(`写入等待了 ${time}，因为`, obstacle, '。'),
  consumerWaits: (time, obstacle) => joined(`消费者有 ${time} 读不到记录，因为`, obstacle, '。'),
  elected: (broker) => `broker ${broker} 成为 leader。`,
  replacesFenced: (broker, old) =>
    `broker ${old} 的会话已过期，所以 broker ${broker} 成为 leader。`,
  electedPreferred: (broker) => `broker ${broker} 在首选 leader 选举中成为 leader。`,
  electedUnclean: (broker) => `broker ${broker} 通过 unclean 选举成为 leader。`,
  electedLastKnown: (broker) => `broker ${broker} 作为最后已知的 leader 当选，这不保证安全。`,
  electedWhileDown: (broker) => `controller 选出 broker ${broker}，尽管该 broker 已经停机。`,
  electedIncomplete: (broker) =>
    `broker ${broker} 在 clean 选举中当选，尽管它的日志缺少已提交的记录。`,
  losesLeader: '分区失去了 leader。',
  joins: (brokers) => `${brokers} 加入 ISR。`,
  leaves: (brokers) => `${brokers} 离开 ISR。`,
  sessionExpires: (broker) => `broker ${broker} 的会话过期，所以它被隔离并离开 ISR。`,
  lagsTooLong: (broker) => `broker ${broker} 没能在 replica.lag.time.max.ms 内追上，所以离开 ISR。`,
  earlierObstacle: (obstacle) => joined('此前的主要障碍是：', obstacle, '。'),
  countedAsWritten: (record) => `因为 acks=0，生产者不等响应就把 ${record} 算作已写入。`,
  neverArrives: (record) => `没有任何 broker 收到 ${record}。`,
  acknowledgedAtOnce: (broker, record) =>
    `因为 acks=1，broker ${broker} 不等任何 follower 就确认了 ${record}。`,
  acknowledgedByAll: (record) => `所有副本都有了 ${record} 之后，它得到确认。`,
  acknowledgedByIsr: (record, holders, min) =>
    `确认 ${record} 时只有 ${holders} 有它，而 min.insync.replicas=${min} 允许这样。`,
  acknowledgedWithCopies: (record, holders) => `确认 ${record} 时只有 ${holders} 有它。`,
  overtakes: (later, record) => `同一连接上更早的 ${record} 还没有响应，${later} 就得到了确认。`,
  appendedAgain: (broker, record) =>
    `因为生产者不是幂等的，broker ${broker} 再次追加了 ${record}。`,
  appendedLate: (broker, record) =>
    `因为生产者不是幂等的，broker ${broker} 把 ${record} 追加在了更晚的记录之后。`,
  appendedAsNew: (broker, record) =>
    `broker ${broker} 没有带这个 producer epoch 和序列号的批次，所以追加了 ${record}。`,
  isNeeded: '没有它，这就不会发生。',
  lengthens: (time) => `没有它，只需等待 ${time}。`,
  affectsMore: '没有它，受影响的记录会更少。',
  waitAlone: (time) => `仅这一个原因会造成 ${time} 的等待。`,
  harmsAlone: '仅这一个原因也会影响记录。',
  isMasked: '假如没有其他原因，它就会有影响。',
  endsAlone: (time) => `它会在约 ${time} 后自行结束。`,
  endsAfter: (time, commands) => `要在 ${time} 内结束它：${commands}`,
  losesRecords: (count) => `但这样会丢失 ${count} 条已算作写入的记录。`,
  electionSaves: '这种选举可能丢失记录，但在这里，它保住了一些本会丢失的记录。',
  checkReplicas: '请先检查是否还有副本保存着将会丢失的记录。',
  othersWait: (partitions) => `之后，${partitions} 的写入仍在等待。`,
  waitFor: (time) => `等待 ${time}。`,
  outlasts: (time) => `再等 ${time} 也无济于事。`,
  nextMove: (remedy) => joined('第一步可以', remedy, '。'),
};
