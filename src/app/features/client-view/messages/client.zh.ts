import type { client as english } from './client';
import type { Translation } from '#i18n/messages';

/** Chinese of client.ts. */
export const client: Translation<typeof english> = {
  wrapLines: '自动换行',
  metadataFrom: '元数据来自',
  broker: (id) => `broker ${id}`,
  kafkaTopicsDescribe: 'kafka-topics --describe',
  none: '无',
  describeNote: (asked, leaderEpoch, value) =>
    `以 broker ${asked} 已应用的元数据日志为准。Leader epoch ${leaderEpoch}；离线副本（响应中有，但工具不打印）：${value}。略去：TopicId，以及模型中没有的设置。`,
  consumerHeading: '消费者会读到',
  consumerRequests: (offset, leaderEpoch) =>
    `消费者发送偏移量 ${offset} 处的 Fetch 和查询最新偏移量的 ListOffsets，两者都带上这份元数据中的 leader epoch ${leaderEpoch}。`,
  consumerTableCaption: '此刻各 broker 会怎样响应消费者',
  brokerColumn: 'broker',
  readableColumn: '可读末端',
  fetch: 'Fetch',
  latestOffsetColumn: '最新偏移量',
  leaderRow: (broker) => `${broker}（当前 leader）`,
  readableOfLogEnd: (readableEnd, logEnd) => `${readableEnd} / ${logEnd}`,
  hiddenStateHeading: '没有工具会显示的',
  noHiddenState: '这一帧没有。',
  minikafkaNote: (readableEnd, reader) =>
    `MiniKafka 是单个进程中的库：没有会迟到的元数据，没有工具，也只有一个高水位。消费者读取 broker ${reader} 的前 ${readableEnd} 个偏移量。`,
  produceRequests: '写入请求',
  noProduceRequests: '还没有发送过单个生产请求。持续运行的生产者在“生产者”卡片上显示它的记录。',
  requestsShown: (count, total) => `${total} 个中的 ${count} 个：未了结、已丢失或最近的。`,
  clientLabel: '客户端：',
  recordLabel: '记录：',
  noConnection: '连接不上',
  noResponseYet: '尚无响应',
  fetchResult: (count, highWatermark) => `${count} 条记录，HW ${highWatermark}`,
  offset: (offset) => `偏移量 ${offset}`,
  describeNotKafka: (broker) => `Broker ${broker} 不是 Kafka broker。`,
  describeBrokerDown: (broker) => `Broker ${broker} 已宕机，工具无法连接。`,
  describeBrokerPaused: (broker) => `Broker ${broker} 已暂停，恢复之前不会响应。`,
  describeNoMetadata: (broker) => `Broker ${broker} 还没有元数据，因此不知道这个 topic。`,
  deposedLeaderTitle: '已被取代的 leader',
  deposedLeader: (broker, staleEpoch, leader, leaderEpoch) =>
    `Broker ${broker} 仍以为自己是 epoch ${staleEpoch} 的 leader，但 controller 已在 epoch ${leaderEpoch} 选出 broker ${leader}。`,
  pendingIsrChangeTitle: '悬而未决的 AlterPartition',
  pendingIsrChange: (brokerId, set) =>
    `leader ${brokerId} 已申请 ISR ${set}，尚未得到确认：在那之前它不会申请别的改动。`,
  maximalIsrTitle: '最大 ISR',
  maximalIsr: (brokerId, set, set2) =>
    `leader ${brokerId} 的高水位要等 ${set}；它的仪表显示的是已提交的 ISR ${set2}。`,
  uncommittedTitle: '高水位之上的尾部',
  uncommittedButAcknowledged: (count) => `尽管如此，下面有 ${count} 个请求已被确认。`,
  uncommittedRecords: (count, leader, highWatermark) =>
    `Broker ${leader} 从偏移量 ${highWatermark} 起有 ${count} 条未提交的记录。消费者读不到它们，也没有工具统计它们。`,
  replicaWatermark: (brokerId, highWatermark) => `broker ${brokerId}：${highWatermark}`,
  replicaWatermarksTitle: '各副本的高水位',
  replicaWatermarks: (value) => `没有对应的 MBean，而且各不相同：${value}。`,
  staleMetadataTitle: '过期的元数据',
  staleMetadata: (brokerId, epoch, epoch2) =>
    `broker ${brokerId} 描述的是 partition epoch ${epoch}；controller 已注册到 ${epoch2}。它的响应里看不出这一点。`,
  undetectedFailureTitle: '尚未发现的 broker 故障',
  downButUnfenced: (broker) =>
    `Broker ${broker} 已宕机，但 controller 尚未隔离它，所以它仍显示为存活。`,
  missingCommittedTitle: '缺少已提交记录的成员',
  missingCommitted: (broker, set, end, committed) =>
    `broker ${broker} 在 ${set} 中，但它的日志止于 ${end}，而高水位已到过 ${committed}。controller 并不知道。`,
  lostWritesTitle: '已确认却丢失的写入',
  lostWrites: (count) => `至今 ${count} 次。没有指标统计它们，生产者也不会得知。`,
  divergedLogsTitle: '不一致的日志',
  divergedLogs: (one, other, offset) =>
    `broker ${one} 和 ${other} 在偏移量 ${offset} 处的记录不同：从它们的日志末端看不出来。`,
  acknowledgedAtOffset: (offset) => `已确认，偏移量 ${offset}`,
  noResponseExpected: 'acks=0：不会有响应',
  connectionClosed: 'acks=0：没有响应，broker 关闭连接',
  connectionLost: '没有响应：连接断了',
  waitsWithoutTimeout: '生产者一直等待，因为 MiniKafka 没有超时。',
  waitsThenRetries: '生产者等待，并在 request.timeout.ms 之后重试该批次。',
  assumesSent: '生产者认为记录已发送。',
  noticesNothing: '生产者不会察觉。',
  retries: '生产者退避后重试该批次。',
  sendSucceeds: '发送成功。',
  modelSpecificError: '这是模型自己的错误：这里不显示 Kafka 客户端会怎么做。',
  retriesIfIdempotent:
    '这个异常不可重试；幂等生产者仍会再试，必要时换用新的 epoch。其他生产者让这一批失败。',
  refreshesAndRetries: '生产者刷新元数据后重试该批次。',
  failsBatch: '生产者将该批次标记为失败。',
  writtenDespiteError: (offset) =>
    `尽管出错，记录仍已写入偏移量 ${offset}。高水位越过它之后即可读取，除非之后的 leader 没有这条记录。`,
  rejectedBeforeAppend: '这个请求没有写入：追加之前就被拒绝。',
  writtenByDeposedLeader: (offset) =>
    `已被取代的 leader 把记录写入了偏移量 ${offset}。只有新 leader 也有这条记录，它才会保留。`,
  fencedAfterAppend: (offset) => `记录已写入偏移量 ${offset}，请求在追加之后被隔离。`,
  writtenByFirstAttempt: '先前已由第一次尝试写入。',
  written: '已写入。',
  acknowledgedButLost: '写入并确认过，却不在最新 leader 的日志里。',
  writtenAndRecovered: '已写入。中间有一任 leader 没有它，最新的 leader 有。',
  outcomeUnknown: '可能写入了：客户端无从得知。',
  storedNowhere: (baseOffset) => `在偏移量 ${baseOffset} 处没有日志含有这个值。`,
  storedOn: (baseOffset, logs) => `这个值在 ${logs} 的日志中位于偏移量 ${baseOffset}。`,
  itsSessionLastsForMore: (duration) => `它的会话将在 ${duration} 后过期。`,
  consumerRequestsWithoutEpoch: (offset) =>
    `消费者发送偏移量 ${offset} 处的 Fetch 和查询最新偏移量的 ListOffsets。它没有元数据，因此不带 leader epoch。`,
  deposedWithoutSuccessor: (broker, staleEpoch, leaderEpoch) =>
    `Broker ${broker} 仍以为自己是 epoch ${staleEpoch} 的 leader，但分区在 epoch ${leaderEpoch} 没有 leader。`,
  pausedButUnfenced: (broker) =>
    `Broker ${broker} 已暂停，但 controller 尚未隔离它，所以它仍显示为存活。`,
  stillInIsr: '它仍在 ISR 中。',
  acknowledgedAsDuplicate: (offset) => `作为重复请求确认，偏移量 ${offset}`,
};
