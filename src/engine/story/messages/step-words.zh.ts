import { joined } from '#i18n/characters';
import type { Translation } from '#i18n/messages';
import type { stepWords as english } from './step-words';

export const stepWords: Translation<typeof english> = {
  inPartition: (partition, sentence) => `${partition}：${sentence}`,
  repeats: (count) => `这种情况共发生 ${count} 次。`,
  requestsFail: (count) => `共有 ${count} 个请求这样失败。`,
  recordsFail: (count) => `共有 ${count} 条记录这样失败。`,

  commits: (records, _count, watermark) => `${records} 已提交，高水位前进到 ${watermark}。`,
  advancesAgain: (watermark) => `高水位再次前进，到达 ${watermark}。`,
  isrHas: (isr, records) => `ISR ${isr} 中的每个副本现在都有 ${records}。`,
  leaderAloneHas: (leader, records) =>
    `broker ${leader} 是 ISR 的唯一成员，所以它自己有 ${records} 就够了。`,
  consumersMayRead: '消费者只能读到已提交的记录。',
  stalls: (watermark, record) => `高水位停在 ${watermark}，所以 ${record} 没有提交。`,
  stallsBehind: (watermark) => `高水位停在 ${watermark}，低于之前某个 leader 的高水位。`,
  waitsForJoiner: 'leader 也会等待即将加入 ISR 的 follower。',
  waitsFor: (who) => `leader 在等 ISR 中的 ${who}。`,
  acknowledgedAnyway: '在 acks=1 时，leader 仍然会确认记录。',
  needsWholeIsr: '只有 ISR 中的每个 follower 都从一条记录之后发起拉取，leader 才会提交它。',

  proposesShrink: (leader, who) => `broker ${leader} 请求 controller 把 ${who} 移出 ISR。`,
  proposesExpansion: (leader, who) => `broker ${leader} 请求 controller 把 ${who} 加入 ISR。`,
  proposerDeposed: (broker) => `broker ${broker} 仍以为自己是 leader。`,
  onlyControllerDecides: '只有 controller 能变更 ISR。',
  shrinks: (who, _count, isr) => `${who} 离开 ISR，ISR 收缩为 ${isr}。`,
  expands: (who, _count, isr) => `${who} 加入 ISR，ISR 扩张为 ${isr}。`,
  isrNow: (isr) => `ISR 现为 ${isr}。`,
  isrEmpty: 'ISR 现在是空的。',
  lagged: (broker, limit) => `broker ${broker} 没能在 ${limit} 的时限内追上。`,
  laggedInView: (broker, limit) =>
    joined(`在它看来，broker ${broker} 没有在`, limit, '的期限内追上。'),
  laggedBecause: (broker, limit, obstacle) =>
    joined(`broker ${broker} 没能在 ${limit} 的时限内追上，因为`, obstacle, '。'),
  caughtUp: (who) => `${who} 已追上高水位。`,
  proposalAccepted: 'leader 提议了这次变更，controller 接受了它。',
  belowMinIsr: (min) => `ISR 现已低于 min.insync.replicas=${min}。`,
  replicasNow: (who) => `分区的副本现在位于 ${who}。`,

  sessionExpired: (broker, timeout) =>
    `controller 有 ${timeout} 没收到 broker ${broker} 的心跳，于是隔离了它。`,
  sessionExpiredBecause: (broker, timeout, obstacle) =>
    joined(`controller 有 ${timeout} 没收到 broker ${broker} 的心跳，因为`, obstacle, '。'),
  earlierObstacle: (obstacle) => joined('原因是此前的一个问题：', obstacle, '。'),
  unfenced: (broker) => `broker ${broker} 又在发送心跳了。`,
  shutdown: (broker) => `broker ${broker} 正在关闭。`,
  registered: (broker) => `broker ${broker} 已经重启。`,
  unregistered: (broker) => `运维人员注销了 broker ${broker}。`,
  logDirOffline: (broker) => `broker ${broker} 报告它的副本已离线。`,
  reassignment: '副本重分配改变了副本列表。',

  elected: (leader, epoch) => `broker ${leader} 当选为 epoch ${epoch} 的 leader。`,
  electedUnclean: (leader, epoch) =>
    `broker ${leader} 通过 unclean 选举成为 epoch ${epoch} 的 leader。`,
  electedWhileDown: (leader, epoch) =>
    `broker ${leader} 当选为 epoch ${epoch} 的 leader，尽管它已经停机。`,
  notNoticed: (broker) => `controller 还不知道 broker ${broker} 已停止运行。`,
  fromIsr: '新 leader 来自 ISR。',
  fromElr: '新 leader 是一个合格 leader 副本（ELR）：它离开 ISR 时拥有所有已提交的记录。',
  preferred: '它是首选 leader，并且在 ISR 中。',
  lastKnown: '它是最后已知的 leader，这不保证安全。',
  unclean: '没有安全的副本可用，所以已提交的记录可能丢失。',
  incomplete: (leader) => `broker ${leader} 在 clean 选举中当选，尽管它的日志缺少已提交的记录。`,
  promoted: '在 MiniKafka 中，leader 由一条命令从 ISR 中选出。',
  losesLeader: '分区失去了 leader。',
  noSafeReplica: '没有副本可以安全当选。',
  twoLeaders: (who, _count, leader) =>
    `${who} 仍以为自己是 leader，但现在的 leader 是 broker ${leader}。`,
  unawareBecause: (broker, obstacle) =>
    joined(`broker ${broker} 不知道这次选举，因为`, obstacle, '。'),
  unaware: (broker) => `broker ${broker} 还不知道这次选举。`,
  stepsDown: (broker) => `broker ${broker} 卸任 leader。`,
  learnsOfEpoch: (epoch) => `controller 的元数据更新让它得知了 leader epoch ${epoch}。`,

  fenced: (receiver, request) =>
    joined(`${receiver} 拒绝`, request, '，因为该请求的 leader epoch 已过时。'),
  fencedAll: (receiver, count) =>
    `${receiver} 拒绝 ${count} 个 follower 的拉取，因为它们的 leader epoch 已过时。`,
  fetchOf: (broker) => `broker ${broker} 的拉取`,
  proposalOf: (broker) => `broker ${broker} 的 ISR 变更`,
  consumerRequest: '消费者的拉取',
  clientRequest: '客户端的请求',
  writeOf: (records) => `对 ${records} 的写入`,
  epochsDiffer: (old, current) =>
    `请求带的是 epoch ${old}，而接收方已是 epoch ${current}，所以响应是 FENCED_LEADER_EPOCH。`,
  senderUnaware: (who, leader) => joined(who, `当时还不知道 broker ${leader} 已成为 leader。`),
  senderUnawareOfEpoch: (who) => joined(who, '当时还不知道新的 leader epoch。'),
  consumer: '消费者',
  client: '客户端',
  rejectsWrite: (broker, record, error) => `broker ${broker} 以 ${error} 拒绝写入 ${record}。`,
  timesOut: (record, broker) => `向 broker ${broker} 写入 ${record} 超时。`,
  tooFewInSync: (size, min) => `它的 ISR 有 ${size} 个成员，而 min.insync.replicas 为 ${min}。`,
  retries: '生产者会重试。',
  commandSkipped: '这条命令无法执行。',
  errorIs: (error) => `错误为 ${error}。`,
  didNotLeadYet: (broker) => `请求到达时，broker ${broker} 并未担任 leader。`,
  leaderIs: (leader) => `leader 是 broker ${leader}。`,

  truncates: (broker, records) => joined(`broker ${broker} 截断日志，去掉了 `, records, '。'),
  truncatedByFault: (broker, records) =>
    joined(`broker ${broker} 的日志被截断，失去了 `, records, '。'),
  records: (count) => `${count} 条记录`,
  newRecords: (count) => `等待中的 ${count} 条记录`,
  differsFrom: (offset, leader) =>
    `从偏移量 ${offset} 起，它的日志与它必须跟随的 broker ${leader} 不一致。`,
  divergesFrom: (offset, leader) =>
    `leader epoch 表明，它的日志从偏移量 ${offset} 起与 broker ${leader} 的日志分叉。`,
  notOnDisk: (offset) => `它的磁盘没有保住从偏移量 ${offset} 起的任何内容。`,
  nothingLost: '没有已确认的记录丢失。',
  lost: (record, others) =>
    others === 0
      ? `${record} 曾被确认，现在却丢失了。`
      : `从 ${record} 起，有 ${others + 1} 条已确认的记录丢失了。`,
  sentAndLost: (record, others) =>
    others === 0
      ? `${record} 曾被算作已写入，现在却丢失了。`
      : `从 ${record} 起，有 ${others + 1} 条算作已写入的记录丢失了。`,
  lostBecause: (record, setting, fault) =>
    joined(`${record} 之所以丢失，是因为`, setting, '，随后', fault, '。'),
  lostWhileCutOff: (record, setting, broker, leader) =>
    joined(
      `${record} 之所以丢失，是因为 broker ${broker} 与 controller 断开期间，`,
      setting,
      `，随后 broker ${leader} 当选。`,
    ),
  lostByDeposed: (record, broker, acks, leader) =>
    `${record} 之所以丢失，是因为在 broker ${leader} 成为 leader 之后，acks=${acks} 仍让 broker ${broker} 独自接受了它。`,
  neverStored: (record) =>
    `${record} 之所以丢失，是因为 acks=0 不等响应就把它算作已写入，而没有任何 leader 存下它。`,
  byAcksZero: 'acks=0 不等响应就把它算作已写入',
  byAcksOne: 'acks=1 不等任何 follower 就确认了它',
  byMinIsr: (min, who) => `min.insync.replicas=${min} 允许只有 ${who} 保存它`,
  byCopies: (who) => `只有 ${who} 有它`,
  byAll: '虽然每个副本都有它',
  crashed: (broker) => `broker ${broker} 崩溃了`,
  wasPaused: (broker) => `broker ${broker} 被暂停了`,
  stopped: (broker) => `broker ${broker} 关闭了`,
  wasCutOff: (broker) => `broker ${broker} 与 controller 断开了`,
  lostDisk: (broker) => `broker ${broker} 的磁盘出了故障`,
  lostItsCopy: (broker) => `broker ${broker} 丢了自己的那一份，却担任 leader`,
  truncatedItsCopy: (broker) => `broker ${broker} 截断了自己的那一份，却担任 leader`,
  wonUnclean: (broker) => `没有它的 broker ${broker} 在 unclean 选举中当选`,
  ledWithout: (broker) => `没有它的 broker ${broker} 成为了 leader`,
  notIdempotent: '生产者在没有幂等性的情况下重试，所以 leader 把重试当作新记录追加了。',
  retryOvertaken: '没有幂等性时，leader 按重试到达的顺序追加它们。',
  sequenceUnknown: '生产者重试了，而 leader 没有带这个 producer epoch 和序列号的批次。',

  controllerAway: '没有 controller，leader 和 ISR 都无法变更。',
  sessionsLapsed: '它在此期间没有读取任何心跳，所以连健康 broker 的会话也过期了。',
  staysLeader: (broker, timeout) =>
    `在 controller 连续 ${timeout} 收不到心跳之前，broker ${broker} 仍是 leader。`,
  staysInIsr: (who) => `${who} 仍在 ISR 中，所以高水位必须等待。`,
  willBeFenced: (broker, timeout) =>
    `controller 连续 ${timeout} 收不到心跳，就会隔离 broker ${broker}。`,
  mustCatchUp: (broker) => `broker ${broker} 的日志与 leader 一致之后，才能加入 ISR。`,
  outsideIsr: (broker) => `broker ${broker} 不在 ISR 中。`,
  handsOver: 'controller 会先移走它的 leader 身份，并把它移出 ISR。',

  electionIn: (partitions) => `${partitions} 选出了新的 leader。`,
  leaderlessIn: (partitions) => `${partitions} 选不出 leader。`,
  shrinkIn: (partitions) => `${partitions} 的 ISR 收缩。`,
  expandIn: (partitions) => `${partitions} 的 ISR 扩张。`,
  proposalIn: (partitions) => `${partitions} 有 ISR 变更的提议。`,
  stallIn: (partitions) => `${partitions} 的高水位停滞。`,
  advanceIn: (partitions) => `${partitions} 的高水位再次前进。`,
  truncationIn: (partitions) => `${partitions} 有日志被截断。`,
  lossIn: (partitions) => `${partitions} 有记录丢失。`,
  twoLeadersIn: (partitions) => `有两个 broker 都以为自己是 ${partitions} 的 leader。`,
  reassignmentIn: (partitions) => `${partitions} 的副本发生变化。`,
  alsoIn: (partitions) => `${partitions} 也是如此。`,
};
