import type { Translation } from '#i18n/messages';
import type { clientEvents as english } from './client-events';

/** Chinese of client-events.ts. */
export const clientEvents: Translation<typeof english> = {
  producerConfigured: (client, settings) => `生产者“${client}”现在的配置：${settings}。`,
  consumerConfigured: (client, settings) => `消费者“${client}”现在的配置：${settings}。`,
  defaultSettings: '默认配置',
  idempotenceOff: '这些配置会悄悄关闭幂等性。',
  configRejected: (client, exception) => `Kafka 以 ${exception} 拒绝了“${client}”的配置。`,
  newLeader: (client, source, leader) =>
    `客户端“${client}”从 broker ${source} 得知 broker ${leader} 是 leader。`,
  noLeader: (client, source) => `客户端“${client}”从 broker ${source} 得知分区没有 leader。`,
  sendBlocks: (value) => `发送 ${value} 的 send() 被阻塞，直到生产者取得元数据且缓冲区有空间。`,
  queued: (value) => `生产者把 ${value} 放入队列。`,
  queuedBehind: (value, ahead) => `生产者把 ${value} 放入队列，前面还有 ${ahead} 条未完成的记录。`,
  sent: (value, broker, acks) => `生产者以 acks=${acks} 把 ${value} 发送给 broker ${broker}。`,
  resent: (value, broker, retry) =>
    `生产者把 ${value} 重发给 broker ${broker}（第 ${retry} 次重试）。`,
  retried: (value, error, time) =>
    `发送 ${value} 因 ${error} 失败。生产者退避 ${time} 后重试，不会告知应用。`,
  written: (value, broker) =>
    `生产者把 ${value} 发送给 broker ${broker} 并立即报告成功。acks=0 时它不等待响应。`,
  acknowledged: (value, offset) => `记录 ${value} 已确认，偏移量为 ${offset}。`,
  deduplicated: (value, offset) =>
    `记录 ${value} 以原来的偏移量 ${offset} 得到确认。leader 识别出这是重试，没有再写一份。`,
  failed: (value, exception) => `生产者放弃 ${value}。应用收到 ${exception}。`,
  expired: (value) => `记录 ${value} 达到 delivery.timeout.ms。应用收到 TimeoutException。`,
  expiredHiding: (value, error) =>
    `记录 ${value} 达到 delivery.timeout.ms。应用收到 TimeoutException，其中不会提到 ${error}。`,
  blockedTooLong: (value, exception) =>
    `发送 ${value} 的 send() 已阻塞了 max.block.ms。应用收到 ${exception}。`,
  epochBumped: (epoch) => `生产者启用生产者 epoch ${epoch}，并从 0 重新给批次编号。`,
  sentAndLostOne: (value) =>
    `记录 ${value} 已算作写入却丢失了。leader 的日志里没有它，应用也不会得知。`,
  sentAndLostSeveral: (count, first) =>
    `从 ${first} 起有 ${count} 条已算作写入的记录丢失。leader 的日志里没有它们，应用也不会得知。`,
  lostOne: (value) => `记录 ${value} 已确认却丢失了。leader 的日志里没有它，应用也不会得知。`,
  lostSeveral: (count, first) =>
    `从 ${first} 起有 ${count} 条已确认的记录丢失。leader 的日志里没有它们，应用也不会得知。`,
  duplicated: (value, copies) =>
    `leader 的日志里现在有 ${copies} 份 ${value}，而应用只发送了一次。`,
  reordered: (value) => `记录 ${value} 被存放在一条更晚发送的记录之后。`,
  duplicatedAndReordered: (value, copies) =>
    `leader 的日志里现在有 ${copies} 份 ${value}。最新的一份排在一条更晚发送的记录之后。`,
  pollStarted: (client) => `消费者“${client}”开始轮询。`,
  read: (client, values, broker) => `消费者“${client}”从 broker ${broker} 读到 ${values}。`,
  readMany: (client, count, broker) =>
    `消费者“${client}”从 broker ${broker} 读到 ${count} 条记录。`,
  seek: (client, offset) => `消费者“${client}”定位到偏移量 ${offset}。`,
  earliest: (client, offset) => `消费者“${client}”把位置重置到日志起始偏移量 ${offset}。`,
  latest: (client, offset) => `消费者“${client}”把位置重置到高水位 ${offset}。`,
  validated: (client, offset) =>
    `消费者“${client}”没有在 leader 的日志中发现截断，从偏移量 ${offset} 继续读取。`,
  rewound: (client, from, to) =>
    `消费者“${client}”发现日志被截断，从偏移量 ${from} 退回到 ${to}。应用不会收到异常。`,
  positionGone: (client, offset) =>
    `消费者“${client}”无法从偏移量 ${offset} 继续，因此按 auto.offset.reset 处理。`,
  threwNoOffsetForPartitionException: (client) =>
    `消费者“${client}”抛出 NoOffsetForPartitionException。它没有位置，且 auto.offset.reset 为 none。`,
  threwOffsetOutOfRangeException: (client, offset) =>
    `消费者“${client}”抛出 OffsetOutOfRangeException。偏移量 ${offset} 不在 leader 的日志范围内。`,
  threwLogTruncationException: (client, offset) =>
    `消费者“${client}”抛出 LogTruncationException。它在偏移量 ${offset} 之前读到的一些记录已不在 leader 的日志里。`,
  chosenReplica: (client, broker) =>
    `leader 让消费者“${client}”改从同一可用区的 follower broker ${broker} 读取。`,
  expiredReplica: (client, broker) =>
    `消费者“${client}”使用 broker ${broker} 已满 metadata.max.age.ms，于是回到 leader。`,
  newLeaderEpochReplica: (client, broker) =>
    `leader epoch 已更新，消费者“${client}”离开 broker ${broker}，重新询问 leader。`,
  offlineReplica: (client, broker) =>
    `broker ${broker} 上的副本已离线，消费者“${client}”回到 leader。`,
  unreachableReplica: (client, broker) =>
    `broker ${broker} 没有响应，消费者“${client}”回到 leader。`,
  rejectedReplica: (client, broker, error) =>
    `broker ${broker} 以 ${error} 拒绝拉取，消费者“${client}”回到 leader。`,
};
