import type { metrics as english } from './metrics';
import type { Translation } from '#i18n/messages';

/** Chinese of metrics.ts. */
export const metrics: Translation<typeof english> = {
  unchanged: '无变化',
  changedCount: (changed) => `${changed} 项变化`,
  show: '显示',
  allBrokers: '所有 broker',
  brokerFilter: (id) => `broker ${id} 和 controller`,
  pin: '固定',
  pinMetric: (metric) => `把 ${metric} 固定到舞台上`,
  unpinMetric: (metric) => `取消固定 ${metric}`,
  pinHint: (most) => `下面的指标中，最多可以把 ${most} 个固定到舞台上。`,
  pinnedCount: (count, most) => `已固定到舞台（${count}/${most}）：`,
  tooManyPins: (most) => `舞台上最多只能放 ${most} 个指标。请先取消固定其中一个。`,
  caveatsName: '这些数字没有显示的',
  tableCaption: (name) => `${name}：之前和现在的值，以及各自上次变化的时间`,
  sourceColumn: '来源',
  metricColumn: '指标',
  beforeColumn: '之前',
  now: '现在',
  change: '变化',
  since: '自',
  clock: '时钟',
  start: '开始',
  here: '这里',
  goToLastChange: (frame, metric) => `转到第 ${frame} 帧：${metric} 最近一次变化`,
  metricOfOwner: (name, whose) => `${name}（${whose}）`,
  metricOfBroker: (name, broker) => `${name}（broker ${broker}）`,
  controller: 'controller',
  broker: (value) => `broker ${value}`,
  brokers: (value) => `broker ${value}`,
  none: '无',
  changedCell: '变化',
  isrShrinksHelp:
    '当这个 leader 处理 controller 的响应而它的收缩仍悬而未决时计数：每个提议算一次，无论移出多少副本。若元数据记录先到则不计，controller 自己移出副本也不计。',
  isrExpandsHelp:
    '当这个 leader 处理 controller 的响应而它的扩张仍悬而未决时计数。若元数据记录先到则不计。',
  failedIsrUpdatesHelp:
    '没有了结提议的 AlterPartition 响应，每次重试都算；因前一个提议仍在途而没有发出的提议也算。在元数据记录之后才到的响应不算。',
  underReplicatedPartitionsHelp:
    '由本机领导、已提交的 ISR 小于副本列表的分区。扩张悬而未决时按旧 ISR 计算。',
  underMinIsrPartitionsHelp:
    '由本机领导、已提交的 ISR 小于 min.insync.replicas 的分区；若该值大于副本因子，则按副本因子计算。',
  atMinIsrPartitionsHelp:
    '由本机领导、已提交的 ISR 恰好等于 min.insync.replicas 的分区；若该值大于副本因子，则按副本因子计算。',
  leaderCountHelp: '就本 broker 所知由它领导的分区。已被取代却还没得知的 leader 也算。',
  partitionCountHelp: '本 broker 上的副本，不论是否领导。',
  offlineReplicasHelp: '位于离线日志目录中的副本。没有 leader 的分区不算在内。',
  offlineLogDirsHelp: '该 broker 在 I/O 错误之后使之离线的日志目录。',
  reassigningPartitionsHelp: '由本机领导、正在重新分配的分区。',
  producerIdCountHelp: '日志中保存着序列号的 producer id 数。',
  underReplicatedHelp: '已提交的 ISR 小于副本列表时，在 leader 上为 1，否则为 0。',
  underMinIsrHelp: '已提交的 ISR 低于最小值时，在 leader 上为 1，否则为 0。',
  atMinIsrHelp: '已提交的 ISR 恰好等于最小值时，在 leader 上为 1，否则为 0。',
  inSyncReplicasCountHelp: '在 leader 上为已提交的 ISR 的大小，在别处为 0。',
  replicasCountHelp: '在 leader 上为副本列表的大小，在别处为 0。',
  lastStableOffsetLagHelp: '没有事务时总是 0。',
  maxLagHelp:
    '本 broker 各拉取线程的最大滞后：leader 上次响应中的高水位减去自己的日志末端。它不以 leader 的日志末端为准，所以高水位不动时滞后很小。',
  failedPartitionsHelp:
    '在新的 leader epoch 开始之前不再拉取的分区：拉取线程出错，或者 leader epoch 过旧。',
  consumerLagHelp:
    '该分区的同一滞后，以上次成功的响应为准；L 是 leader 的 id。没有来自这个 leader 的这种响应，就没有这个 MBean。',
  purgatorySizeHelp:
    '等待中的请求：acks=all 的 produce，或长轮询。真实的 broker 可能把已经结束的也算在内，直到再次检查它的键。',
  expiresHelp:
    '已到期的请求：以 REQUEST_TIMED_OUT 结束的 produce，或没有记录可答的长轮询（每个空闲的 follower 大约每秒两次）。模型中的消费者不等待。',
  logStartOffsetHelp: '日志的第一个偏移量；模型不删除任何东西。',
  logEndOffsetHelp: '下一条记录将得到的偏移量（LEO）。高水位没有对应的 MBean。',
  activeControllerHelp: '在活跃的 controller 上为 1；模型只有一个 controller。',
  offlinePartitionsHelp: '没有 leader 的分区。broker 的任何 ISR 仪表都不计它们。',
  preferredReplicaImbalanceHelp: 'leader 不是副本列表第一个的分区；没有 leader 的也算。',
  activeBrokersHelp: '已注册且未被隔离的 broker，正在受控关闭的也算。',
  fencedBrokersHelp: '已注册且被隔离的 broker。',
  controlledShutdownBrokersHelp:
    '标记为受控关闭中的注册。隔离之后标记仍在，直到该 broker 再次注册。',
  registrationStateHelp: '10 被隔离，20 受控关闭中，30 活跃。',
  timeSinceHeartbeatHelp: '距上次心跳的毫秒数，最多为会话超时。',
  uncleanElectionsHelp:
    '把恢复状态设为 RECOVERING 的记录：unclean 选举，以及选举最后已知的 leader。',
  elrElectionsHelp: '当选者来自 ELR 的选举。',
  minikafkaNote: 'MiniKafka 自己不报告指标：这些是模拟器读出的数字。',
  leaderNotActingNote: (leader) =>
    `Broker ${leader} 已当选 leader 但并未履行职责，因此没有 broker 把该分区计入 UnderReplicatedPartitions、UnderMinIsrPartitionCount 或 AtMinIsrPartitionCount。controller 记录中有 leader，所以 OfflinePartitionsCount 也不计入它。`,
  leaderlessNote:
    '分区没有 leader，因此没有 broker 把它计入 UnderReplicatedPartitions、UnderMinIsrPartitionCount 或 AtMinIsrPartitionCount。controller 把它计入 OfflinePartitionsCount。',
  deposedWithoutSuccessorNote: (broker) =>
    `broker ${broker} 仍把这个分区算作自己的：controller 没有注册任何 leader。`,
  deposedLeaderNote: (broker, leader) =>
    `broker ${broker} 仍把这个分区算作自己的：它还没得知 broker ${leader} 已是 leader。`,
  pendingIsrChangeNote: (brokerId, set, set2) =>
    `leader ${brokerId} 已申请 ISR ${set}：得到响应之前，它的仪表按已提交的 ${set2} 计算。`,
  uncountedIsrChangeNote: (leader) =>
    `leader ${leader} 是从元数据记录、而不是从提议的响应得知 ISR 的这次变化：IsrShrinksPerSec 和 IsrExpandsPerSec 都不计它。`,
  removedByControllerNote: (brokers) =>
    `controller 自己把 ${brokers} 移出了 ISR，没有任何 meter 统计这一变化。`,
  brokerSubject: (brokerId) => `broker ${brokerId}`,
  controllerSubject: 'controller',
  pausedNote: (name) => `${name} 被冻结：谁也得不到它的响应；这里显示的是它持有的值。`,
  downNote: (name) => `${name} 已停机，不报告任何东西。`,
  noChangeInFrame: '这一帧没有指标变化。',
  modelChangesLabel: '这一帧没有 MBean 变化；变化的是模型自己的数字：',
  noChangeInStep: '所有指标都与这一步之前相同。',
  stepChangesLabel: (before) => `随这一步（自第 ${before} 帧起）：`,
  frameChangesLabel: '随这一帧：',
  newsSeparator: '；',
  newsEnd: '。',
  moreChanges: (more) => `；另有 ${more} 项。`,
  metersNote:
    '计量（…PerSec）是报告它的进程启动以来的次数；进程重启后从 0 开始。“无”：此刻没有谁报告它。',
};
