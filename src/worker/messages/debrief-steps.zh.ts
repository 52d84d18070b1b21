import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { debriefSteps as english } from './debrief-steps';

export const debriefSteps: Translation<typeof english> = {
  operatorAsks: (command) => `运维人员下达命令：${command}`,
  writesWait: (time, obstacle) => joined(`写入等待了 ${time}，因为`, obstacle, '。'),
  consumerWaits: (time, obstacle) => joined(`消费者有 ${time} 读不到记录，因为`, obstacle, '。'),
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
  producerMechanism: (obstacle) => joined('等待的主要原因是：', obstacle, '。'),
  consumerMechanism: (obstacle) => joined('消费者读不到记录的主要原因是：', obstacle, '。'),
  failureMechanism: (record, obstacle) => joined(`${record} 写入失败，因为`, obstacle, '。'),
  retryMechanism: (record, obstacle) =>
    joined(`生产者在没有幂等性的情况下重试 ${record}，因为`, obstacle, '。'),
  forgottenMechanism: (record, obstacle) =>
    joined(`leader 已不记得 ${record} 的序列号，而生产者重试了它，因为`, obstacle, '。'),
  attemptFails: (error) => `一次尝试以 ${error} 结束`,
  awaitsSession: (timeout) =>
    `controller 要等 broker.session.timeout.ms（${timeout}）过去才会另选 leader`,
  both: (one, other) => joined(one, '，而且', other),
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
