import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterStops as english } from './cluster-stops';

/** Chinese of cluster-stops.ts. */
export const clusterStops: Translation<typeof english> = {
  asOf: (time) => `截至 ${time}。`,
  without: (brokers) => `停止 ${brokers} 后`,
  offline: '离线',
  belowMinIsr: '拒绝 acks=all 写入',
  underReplicated: '变为副本不足',
  newLeader: '更换 leader',
  atLeast: (count) => `至少 ${count}`,
  unknownCount: '未知',
  already: (count) => `已有 ${count} 个`,

  offlineAnswer: '不安全：会有分区离线。',
  blocksWritesAnswer: '不安全：会有分区拒绝写入。',
  unknownAnswer: '无法确定这样做是否安全。',
  neededAnswer: '不会有更多分区出现故障，但请仅在必要时停止。',
  safeAnswer: '安全：不会有更多分区离线或拒绝写入。',
  notProven: '输入无法证明每个分区的当前状态。',
  mayBeInZone: (brokers) => `${brokers} 的可用区未知，因此整个可用区故障的影响可能更大。`,
  harmPossible: (partitions) => `按输入中最差的状态，停止会影响 ${partitions}。`,
  assumesMinIsr: (minimum) => `这里假定 min.insync.replicas=${minimum} 适用于这些主题。`,
  needsMinIsr: (size) =>
    `部分主题的 min.insync.replicas 未得到证实。只有它不超过 ${size}，这些主题才能继续接受 acks=all 写入。`,
  fromElr: (partitions) => `${partitions} 的新 leader 只能从 ELR（有资格的 leader 副本）中选出。`,
  needing: (partitions) => `${partitions} 的写入可能已经在失败，停止会推迟其恢复。`,

  planTitle: '滚动重启计划',
  wholePlan: (brokers, batches) => `${number(brokers)} 个 broker 可以分 ${batches} 批重启。`,
  planWithWarnings: (brokers, batches, count) =>
    `${number(brokers)} 个 broker 可以分 ${batches} 批重启，但这对 ${number(count)} 个没有多余副本的分区不安全。`,
  partialPlan: (brokers, total) =>
    `${number(total)} 个 broker 中，现在只有 ${number(brokers)} 个可以重启。`,
  notSafeYet: '有分区离线时，滚动重启并不安全。',
  noPlan: '目前无法确定任何 broker 可以安全重启。',
  batch: (position) => `第 ${position} 批`,
  batchOfZone: (position, zone) => `第 ${position} 批（可用区 ${zone}）`,
  betweenTitle: '两批之间',
  waitForAll:
    '请等到没有副本不足的分区。broker 已启动并不表示它已同步。最后一批完成后，执行首选 leader 选举。',
  waitForBatch:
    '请等到这一批的每个 broker 都进入它所有的 ISR，包括它现在缺席的那些。如果有 broker 未能重新加入，请停下来重新规划。最后一批完成后，执行首选 leader 选举。',
  waitForEveryRow:
    '请等到“Replicas”中有这一批 broker 的每一行，其“Isr”中也有该 broker。新副本必须先复制整个日志。不要使用 --under-replicated-partitions，因为在重新分配期间它可能掩盖缺失的 broker。最后一批完成后，执行首选 leader 选举。',
  missingNow: (brokers) => `部分 ISR 现在就缺少 ${brokers}。最稳妥的做法是先解决这个问题再重启。`,
  blockedTitle: '现在不能停止',
  blocked: (brokers, reason) => `${brokers}：${reason}`,
  inDoubtReason: '输入无法证明每个分区的当前状态。',
  unprovenMinIsrReason: (partitions) => `${partitions} 的 min.insync.replicas 未得到证实。`,
  atMinIsrReason: (partitions) => `${partitions} 的 ISR 恰好等于 min.insync.replicas。`,
  belowMinIsrReason: (partitions) => `${partitions} 的 ISR 已经小于 min.insync.replicas。`,
  offlineReason: (partitions) => `${partitions} 没有 leader。`,
  mayBeDown: (brokers) => `${brokers} 在任何分区中都未同步。已宕机的 broker 应当先启动。`,
  warningsTitle: '不安全：任何重启都会中断服务的分区',
  staysOffline: (partitions) => `${partitions} 已经没有 leader，重启会推迟其恢复。`,
  shouldWait: (partitions) =>
    `唯一的同步副本重启期间，${partitions} 会离线。等缺失的 follower 重新加入后再重启即可避免。`,
  goesOffline: (partitions) => `唯一的同步副本重启期间，${partitions} 会离线。`,
  rejectsWrites: (partitions) =>
    `min.insync.replicas 要求所有副本同步，因此任一副本重启期间，${partitions} 都会拒绝 acks=all 写入。`,
  shrinksToMinIsr: (partitions) =>
    `重新分配完成时，${partitions} 的 ISR 可能没有多余的副本。此后重启可能阻塞 acks=all 写入，或使分区没有 leader。`,
  moreWarnings: (count) => `另有 ${number(count)} 条警告未列出。`,
  waitForReassignment: (partitions) =>
    `${partitions} 正在重新分配，完成时 ISR 会改变。请尽量等它完成，再重新查看主题。`,
  assumesNoReassignment: (command) =>
    `describe 输出不一定显示重新分配，而本计划假定没有重新分配。请先用这条命令确认：${command}`,
  onlyTopic: (topic) => `此结论只涵盖主题 ${topic}。如果集群还有其他主题，请查看全部主题。`,
  onlyTopics: (count) =>
    `此结论涵盖输入中的 ${number(count)} 个主题。如果集群还有其他主题，请查看全部主题。`,
  planScope:
    '本计划只考虑分区。请确认其余 broker 能承担负载，且没有一批包含过半数的 KRaft controller 或 ZooKeeper 服务器。',
  startOrder: (partitions, brokers) =>
    `对于 ${partitions}，请先启动 ${brokers}，等到有了 leader 再启动其他副本。如果启用了 unclean 选举，先启动的副本会接管，已确认的记录可能丢失。`,
  startLastKnownLeader: (partitions, brokers) =>
    `如果每一个 ELR 成员都已运行，${partitions} 却仍没有 leader，说明它们都崩溃过，已经离开 ELR。这时请启动最后已知的 leader（${brokers}），它即使丢了记录也会当选。`,
  copyBeforeStart: (partitions) =>
    `如果发生过崩溃，请在启动任何 broker 之前备份每个副本上 ${partitions} 的日志。`,
  startConflict: (brokers) =>
    `启动任何 broker 之前，请确认所有含离线分区的 topic 的 unclean.leader.election.enable 为 false。否则，为一个分区启动 ${brokers} 可能让另一个分区得到落后的 leader，已确认的记录可能丢失。`,
  recoverFirst: '不要开始按批次重启。请先恢复离线分区，再重新制定计划。',
  lastInSync: '最后处于同步状态的 broker',
};
