import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterFindings as english } from './cluster-findings';

const when = (isNow: boolean): string => (isNow ? '' : '最后一次看到时，');

/** Chinese of cluster-findings.ts. */
export const clusterFindings: Translation<typeof english> = {
  offline: (count, isNow) => `${when(isNow)}${number(count)} 个分区没有 leader`,
  offlineMeans: '没有 leader 的分区既不能写入也不能读取。',
  mayBeOver: '输入不能证明这种情况仍在持续，请先确认，再做任何更改。',
  keepElr: (partitions) =>
    `在 ${partitions} 选出 leader 之前，请不要更改 min.insync.replicas。更改会清空合格 leader 副本（ELR）和最后已知的 leader，而它们可能是不丢失记录就选出 leader 的唯一途径。`,
  onlyUnclean:
    '如果分区最后同步的副本和 ELR 中的副本都无法恢复，就只有 unclean 选举才能结束中断，而这可能丢失已确认的记录。',
  presumedOffline: (partitions) =>
    `对 ${partitions}，这是推断的结果：最后的 ISR 中所有 broker 都已离开，日志中也没有它们恢复的记录。`,
  startAwaited: (brokers) => `请先恢复 ${brokers}，才能选出 leader。`,
  keepFailedDisk: (brokers) =>
    `${brokers} 上有日志目录发生过故障。修复该目录时请不要删除其中的数据，它可能是唯一完整的副本。`,
  awaitedIsUp: (brokers) =>
    `选举在等待 ${brokers}，而它最后在其他分区中是同步的。请检查是否宕机或有日志目录故障。如果都没有，这条结论已经过时。`,
  startLastLeader:
    '请先恢复所有已宕机的 broker。分区在等待最后处于同步状态的 broker；崩溃之后则等待最后的 leader，而它可能已经丢了记录。',
  belowMinIsr: (count, isNow) =>
    `${when(isNow)}${number(count)} 个分区的 ISR 小于 min.insync.replicas`,
  belowMinIsrMeans: '在 ISR 达到最小值之前，acks=all 的生产者会收到 NOT_ENOUGH_REPLICAS。',
  underReplicated: (count, isNow) => `${when(isNow)}${number(count)} 个分区副本不足`,
  partOfUnderReplicated: (count, total, brokers, isNow) =>
    `${when(isNow)}${number(total)} 个副本不足的分区中，有 ${number(count)} 个缺少 ${brokers} 上的副本`,
  offlineNotCounted: '此数量不含离线的分区。',
  mayBeReassigned: '降低副本因子的重新分配也可能留下同样的日志。describe 输出可以区分这两种情况。',
  onlySomeListed: '输入可能不含健康的分区，请 describe 所有主题来确认。',
  beingReassigned: (count, isNow) => `${when(isNow)}${number(count)} 个分区正在重新分配`,
  reassignmentMeans:
    '新副本追上之后，Kafka 会移除被替换的副本。现在可以安全停止的 broker，届时未必仍然安全。',
  notOnPreferred: (count, isNow) =>
    `${when(isNow)}${number(count)} 个分区的 leader 不是首选 leader`,
  leadsAll: (broker, count) =>
    `Broker ${broker} 是全部 ${number(count)} 个分区的 leader，因此承担所有写入。`,
  leadsSome: (broker, count, preferred) =>
    `Broker ${broker} 是 ${number(count)} 个分区的 leader，是 ${number(preferred)} 个分区的首选 leader。`,
  leadershipStays:
    '恢复的 broker 要等到首选 leader 选举（默认每 5 分钟一次）之后才会重新成为 leader。',
  onlySomeMovable: (count) =>
    `现在选举只能切换其中 ${number(count)} 个，因为其余分区的首选 leader 尚未同步。`,
  unevenLeaders: (broker, count, total) =>
    `${number(total)} 个分区中有 ${number(count)} 个的 leader 是 broker ${broker}`,
  unevenAssignment: '它是这些分区的第一个副本，选举不会带来改变。只有重分配才能分散 leader。',
  singleBroker: (count) => `单个 broker 故障就会使 ${number(count)} 个分区离线`,
  singleZone: (count) => `单个 broker 或可用区故障就会使 ${number(count)} 个分区离线`,
  oneReplica: (partitions) => `${partitions} 只有一个副本。`,
  oneInSync: (partitions) => `${partitions} 只有 leader 处于同步状态。`,
  oneZone: (partitions) => `${partitions} 的整个 ISR 都在同一个可用区。`,
  zoneName: (zone) => `可用区 ${zone}`,
  tooFewReplicas: (partitions) =>
    `${partitions} 的副本数少于最小值，等待无济于事。请增加副本，或调低最小值。`,
  mayHaveTooFewReplicas: (partitions) =>
    `没有任何一行显示 ${partitions} 的副本。可能缺少一个 follower。在 Kafka 3.7 之前，也可能是主题的副本太少，例如只有一个，这种情况等待无济于事。`,
  waitsForOthers: (added, awaited) =>
    `${added} 上的新副本已经同步，所以这次迁移很可能在等待 ${awaited}。ZooKeeper 控制器会等待每个目标副本，KRaft 从 Kafka 3.8 起到 KAFKA-19975 修复之前也是如此。副本因子降低时，Kafka 4.4 仍然会等待。`,
  watchReassignment: '请确认重分配仍在推进。',
  findPresent:
    '日志不能显示当前状态。请先添加 describe 输出，再做任何更改。请在 broker 的时区中获取该输出。',
  nothingToRepair: '复制目前不需要修复。',
  nothingSeenToRepair: '最后已知的状态没有需要修复之处，但它们可能已经过时或不完整。',
  needsNewerOutput:
    '最后已知的状态没有需要修复之处，但无法证明输出是最新的输入。如需确认，请在 broker 的时区中获取一份带时间的输出。',
};
