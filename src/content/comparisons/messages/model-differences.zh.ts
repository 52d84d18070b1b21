import type { Translation } from '#i18n/messages';
import type { modelDifferences as english } from './model-differences';

export const modelDifferences: Translation<typeof english> = {
  promotionTitle: 'follower 成为 leader',
  promotionInMiniKafka: '新 leader 把自己的日志截断到高水位，ISR 缩小到只剩这一个 broker。',
  promotionInKafka: '新 leader 保留自己的全部记录。follower 让日志与它保持一致，并留在 ISR 中。',

  divergentTailTitle: '两份等长的日志有不同的记录',
  divergentTailInMiniKafka: '只比较日志长度。follower 保留分歧的记录，并被视为同步。',
  divergentTailInKafka:
    'follower 的第一次拉取带有它最后的 leader epoch。leader 告知日志在哪里分歧，follower 就在那里截断。',

  restartTitle: '集群重启',
  restartInMiniKafka: 'ISR 和高水位根据日志重新计算。最短的日志决定高水位，即使它原本不在 ISR 中。',
  restartInKafka:
    'ISR 来自元数据日志，每个 broker 从检查点读取自己的高水位。broker 必须重新注册后才能担任 leader。',

  electionTitle: '谁来选择 leader',
  electionInMiniKafka: '由你手动提升一个 ISR 成员，没有其他选举方式。',
  electionInKafka:
    'controller 选举一个 ISR 成员。如果 ISR 为空，它可以使用 ELR 成员、最后已知的 leader 或 unclean 选举。',

  staleLeaderTitle: '写入到达前任 leader',
  staleLeaderInMiniKafka: '生产请求带有 leader epoch，并被以 FENCED_LEADER_EPOCH 拒绝。',
  staleLeaderInKafka:
    '生产请求不带 leader epoch。前任 leader 在得知选举之前仍接受 acks=1 的写入，之后返回 NOT_LEADER_OR_FOLLOWER。',

  returningBrokerTitle: '故障的 broker 恢复',
  returningBrokerInMiniKafka: 'broker 先把日志截断到高水位，然后再拉取。',
  returningBrokerInKafka: 'broker 从自己的日志末端偏移量开始拉取，只截断与 leader 日志分歧的部分。',

  capturedSetTitle: 'acks=all 写入等待期间有 follower 离开 ISR',
  capturedSetInMiniKafka: '写入等待追加时 ISR 中的所有 broker，包括已经离开的那个。',
  capturedSetInKafka: '写入等待的是高水位。缩小后的 ISR 中每个成员都有该记录时，写入就得到确认。',

  belowMinimumTitle: '写入等待期间 ISR 低于 min.insync.replicas',
  belowMinimumInMiniKafka: '写入立即以 NOT_ENOUGH_REPLICAS_AFTER_APPEND 失败。',
  belowMinimumInKafka:
    '写入继续等待。除非有 follower 及时重新加入，否则它以 REQUEST_TIMED_OUT 结束。',

  retryTitle: '生产者重试一个尚未复制的批次',
  retryInMiniKafka: 'leader 识别出重复并立即确认，尽管还没有 follower 拥有该记录。',
  retryInKafka: 'leader 识别出重复，但重试要等到原批次提交。',

  timeoutTitle: 'follower 始终不拉取 acks=all 写入',
  timeoutInMiniKafka: '写入没有超时，可能永远等待。',
  timeoutInKafka: '写入在 request.timeout.ms（默认 30 s）之后以 REQUEST_TIMED_OUT 结束。',

  minimumAboveReplicasTitle: 'min.insync.replicas 大于副本因子',
  minimumAboveReplicasInMiniKafka: '最小值永远无法满足，因此每个 acks=all 写入都被拒绝。',
  minimumAboveReplicasInKafka: '最小值以副本因子为上限，因此所有副本同步时写入会成功。',

  firstSequenceTitle: '未知的生产者发送第一个批次',
  firstSequenceInMiniKafka: '序列号必须是 0。leader 只记住每个生产者最新的批次。',
  firstSequenceInKafka: '任何序列号都会被接受。leader 记住每个生产者最近的五个批次。',

  noAcksTitle: 'acks=0 写入失败',
  noAcksInMiniKafka: '调用方能看到错误，因为它在同一个进程中运行。',
  noAcksInKafka: 'broker 不发送响应，并关闭连接。',

  lagByOffsetsTitle: 'follower 落后若干条记录',
  lagByOffsetsInMiniKafka: 'follower 落后超过设定的偏移量数，或太久没有拉取，就会立即离开 ISR。',
  lagByOffsetsInKafka: '只看时间。follower 在 replica.lag.time.max.ms 内都没有追上时才离开 ISR。',

  lagCheckTitle: '何时检查滞后',
  lagCheckInMiniKafka: '每轮拉取之后都会刷新 ISR。任何一次拉取都会重置 follower 的计时。',
  lagCheckInKafka:
    'leader 每隔 replica.lag.time.max.ms 的一半检查一次。只有追上的拉取才会重置计时。',

  joiningTitle: 'follower 重新加入 ISR',
  joiningInMiniKafka: 'follower 一旦到达高水位且满足两个滞后限制，就立即重新加入。',
  joiningInKafka:
    'follower 必须到达高水位和 leader epoch 的起点，并且未被隔离。随后由 controller 确认变更。',

  isrChangeTitle: 'ISR 如何变更',
  isrChangeInMiniKafka: 'ISR 是内存中的一个集合。变更立即生效，你也可以手动移除成员。',
  isrChangeInKafka:
    'leader 通过 AlterPartition 提议变更，controller 可以拒绝。在确认之前，leader 按最大 ISR 等待。',

  fetchingTitle: 'follower 如何拉取',
  fetchingInMiniKafka: '一条命令把记录复制给 follower，不涉及网络。',
  fetchingInKafka:
    '每个 follower 发送自己的拉取请求；请求在 leader 处最多等待 500 ms，并且可能延迟或丢失。',

  watermarkBelowMinimumTitle: 'ISR 低于 min.insync.replicas 时收到 acks=1 写入',
  watermarkBelowMinimumInMiniKafka: '高水位前进，因此消费者能读到只有一份副本的记录。',
  watermarkBelowMinimumInKafka: '写入得到确认，但高水位不前进。消费者还读不到该记录。',

  watermarkCopiesTitle: '谁知道高水位',
  watermarkCopiesInMiniKafka: '所有副本共用一个值。',
  watermarkCopiesInKafka:
    '每个副本有自己的值。follower 从拉取响应中得知它，因此新 leader 的值可能暂时较低。',

  controllerTitle: '谁来发现故障的 broker',
  controllerInMiniKafka: '没有谁来发现。MiniKafka 没有 controller、会话和 broker epoch。',
  controllerInKafka:
    'controller 隔离会话过期的 broker，并把它移出 ISR。其他 broker 从元数据日志得知此事。',

  startStep: '开始',
  commitStep: 'acks=all 写入',
  writeStep: '写入',
  partlyReplicatedStep: '只有 broker 2 拉取',
  burstStep: '再写两条记录',
  shrinkStep: 'ISR 缩小',
  failoverStep: '故障转移',
  newWriteStep: '写入新 leader',
  rejoinStep: 'broker 1 拉取',
  restartStep: '重启',
  retryStep: '重试',
  waitStep: '时间流逝',
  readStep: '读取',
};
