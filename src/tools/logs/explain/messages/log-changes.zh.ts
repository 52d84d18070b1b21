import type { Translation } from '#i18n/messages';
import type { logChanges as english } from './log-changes';

/** Chinese of log-changes.ts. */
export const logChanges: Translation<typeof english> = {
  leaderAndIsr: (leader, isr) => `Broker ${leader} 是 leader，ISR 为 ${isr}。`,
  believesItLeads: (leader, isr) => `Broker ${leader} 以 leader 身份行事，它的 ISR 为 ${isr}。`,
  leaderOnly: (leader) => `Broker ${leader} 是 leader，ISR 未知。`,
  isrOnly: (isr) => `ISR 为 ${isr}，leader 未知。`,
  epochOnly: (epoch) => `Leader epoch 为 ${epoch}，leader 未知。`,
  nothingKnown: 'Leader 和 ISR 均未知。',
  hasNoLeader: '分区没有 leader。',
  firstOfNewTopic: '这是主题重新创建后最早的状态。',
  firstInLogs: '这是这些日志行显示的最早状态。',
  snapshotOnly: '这份输出只显示某一时刻的状态，不显示其成因。',
  earlierIsrUnknown: '没有日志行给出此前的 ISR。',
  noChangeProven: '这些日志行补充了已知信息，但不能证明 leader 或 ISR 发生了变化。',
  onlyBelieved: '只有该 broker 自己报告了这个状态，它可能已被取代而不自知。',
  underReplicated: (brokers) => `${brokers} 不在 ISR 中，因此分区副本不足。`,
  belowMinIsr: (minimum) =>
    `ISR 小于 min.insync.replicas=${minimum}，因此 acks=all 的写入会被拒绝。`,
  belowAssumedMinIsr: (minimum) =>
    `如果 min.insync.replicas=${minimum} 适用于这个主题，acks=all 的写入会被拒绝。`,
  belowUnknownMinIsr: 'ISR 小于 min.insync.replicas，因此 acks=all 的写入会被拒绝。',
  minIsrMet: 'ISR 重新满足 min.insync.replicas。',

  leaderShrinks: (brokers) => `Leader 将 ${brokers} 移出 ISR。`,
  lagRule: '当 follower 超过 replica.lag.time.max.ms 仍未追上时，leader 就会这样做。',
  lagRuleWithLimit: (limit) =>
    `当 follower 超过 replica.lag.time.max.ms（这里是 ${limit}）仍未追上时，leader 就会这样做。`,
  wasBehind: (brokers, count) => `${brokers} 落后 ${count} 个偏移量。`,
  neverFetched: (brokers) => `${brokers} 还没有从这个 leader 拉取过。`,
  commitAssumed: '这个 Kafka 版本只在变更失败时记录日志，而后面没有失败记录。',
  causeSlowFollower: (brokers) => `${brokers} 磁盘慢、GC 停顿长或发生故障。`,
  causeSlowNetwork: 'Follower 与 leader 之间的网络缓慢或中断。',
  causeSlowLeader: 'Leader 太慢，来不及处理拉取请求。',
  checkLag: (brokers) =>
    `在 ${brokers} 的 server.log 中查找 ReplicaFetcher 错误，并在双方的 GC 日志中查找停顿。`,
  controllerRemoves: (brokers) => `Controller 将 ${brokers} 移出 ISR。`,
  removalRule: '只要 broker 停止或丢失会话，无论是否落后，controller 都会立即这样做。',
  leaves: (brokers) => `${brokers} 离开 ISR。`,
  removerUnknown: '这些日志行没有显示这次变更来自 leader 还是 controller。',
  noFencingRecord: '元数据转储中此时没有隔离或关闭记录。',
  causeLeaderShrank: (brokers) => `Leader 因落后而移除了 ${brokers}。`,
  causeControllerRemoved: (brokers) => `Controller 在关闭或会话丢失后移除了 ${brokers}。`,
  causeDown: (brokers) => `${brokers} 已关闭、崩溃或丢失会话。`,
  causeCatchingUp: (brokers) => `${brokers} 刚刚重启，还有记录没有拉取。`,
  checkRemover:
    'Leader 发起的收缩在它的 server.log 中显示为“Shrinking ISR”。故障则出现在 controller.log 中，显示为“Fencing broker”、“Broker failure callback”或关闭记录。',
  rejoins: (brokers) => `${brokers} 重新加入 ISR。`,
  joins: (brokers) => `${brokers} 加入 ISR。`,
  caughtUp: 'Follower 拉取到高水位后，leader 就会把它加入。',
  wasOutFor: (broker, duration) => `Broker ${broker} 离开了约 ${duration}。`,
  isrChanges: (before, after) => `ISR 从 ${before} 变为 ${after}。`,
  severalChanges: '既有 broker 离开也有 broker 加入，因此这些日志行很可能跳过了中间状态。',
  reassigned: (brokers) => `重新分配把分区从 ${brokers} 移走。`,
  replicasNow: (replicas) => `现在的副本为 ${replicas}。`,
  reassignmentAdds: (brokers) => `重新分配正在添加 ${brokers}，此时尚未同步是正常的。`,

  losesLeader: '分区失去 leader。',
  unavailable: '客户端既不能写入也不能读取。',
  waitsForLastMember: (brokers) =>
    `ISR 仍列出 ${brokers}，因为即使最后一个成员宕机，Kafka 也会保留它。干净的选举需要它恢复。`,
  wasLeaderlessFor: (duration) => `分区有${duration} 没有 leader。`,
  becomesLeader: (leader) => `Broker ${leader} 成为 leader。`,
  takesOver: (leader, previous) => `Broker ${leader} 接替 broker ${previous} 成为 leader。`,
  cleanRule: (leader) => `这是干净的选举：broker ${leader} 当时在 ISR 中。`,
  probablyClean: (leader) =>
    `Broker ${leader} 在最后显示的 ISR 中，因此只要中间没有遗漏变更，这就是干净的选举。`,
  preferredLeader: (leader) => `Broker ${leader} 是首选副本，且旧 leader 仍保持同步。`,
  eligibleElection: (leader) => `Broker ${leader} 从合格 leader 副本中当选。`,
  eligibleRule: (leader) => `这是干净的选举：broker ${leader} 虽已离开 ISR，但此后没有记录被提交。`,
  wasEligible: (leader) =>
    `Broker ${leader} 最后显示为合格 leader 副本，这样的副本可以在 ISR 之外干净地当选。`,
  uncleanElection: (leader) => `Broker ${leader} 通过 unclean 选举成为 leader。`,
  wasOutsideIsr: (leader) => `Broker ${leader} 不在最后显示的 ISR 中，因此这可能是 unclean 选举。`,
  isrBeforeUnknown: '选举前的 ISR 未知，因此无法从这些日志行判断选举是否干净。',
  causeWasInSync: (leader) => `Broker ${leader} 那时已在 ISR 中，选举是干净的。`,
  causeEligible: (leader) => `Broker ${leader} 是合格 leader 副本（Kafka 4.0 起），选举是干净的。`,
  causeUnclean: '这是 unclean 选举，已确认的记录可能丢失。',
  checkUnclean:
    'KRaft controller 会在 controller.log 中写入“UNCLEAN partition change”。使用 ZooKeeper 时，controller 的 state-change.log 会显示这次选举。',
  causeLeaderFailed: (leader) => `Broker ${leader} 崩溃、停顿或断开连接，会话随之过期。`,
  causeLeaderStopped: (leader) => `Broker ${leader} 被有意关闭。`,
  causeLeaderMoved: '首选 leader 选举或重新分配转移了 leader。',
  checkDeparture: (leader) =>
    `在 controller.log 中查找此时的 broker ${leader}：其中会记录会话过期或受控关闭。`,
  epochBegins: (epoch) => `Leader epoch ${epoch} 开始。`,
  leaderNotNamed: '这行日志没有写明 leader。其他副本的 state-change.log 会写明。',
  leadsInEpoch: (leader, epoch) => `Broker ${leader} 在新的 epoch ${epoch} 中担任 leader。`,
  epochWithoutElection:
    '新的 epoch 不一定意味着故障转移：ISR 或副本发生某些变化时，controller 也会增加它。',
  actsAsLeader: (leader) => `Broker ${leader} 以 leader 身份行事。`,
  waitsForEligible: (brokers) =>
    `分区正在等待合格 leader 副本（${brokers}）之一。只有该 broker 正常关闭或一直在运行，选举才是干净的：崩溃后它会被移出 ELR。`,
  waitsForLastLeader: (broker) =>
    `ISR 和 ELR 均为空，因此分区正在等待最后已知的 leader，即 broker ${broker}。这次选举是 unclean 选举，记录可能丢失。`,
  orderUnknown:
    '没有时间能确定此状态与前一个状态的先后。任何一个都可能已过时，因此无法证明发生了变更。',
  causeDisk: (brokers) => `${brokers} 的磁盘已满或发生故障。`,
  uncleanRule: (leader) =>
    `Kafka 不保证 broker ${leader} 拥有全部已确认的记录，它缺少的记录会丢失。选举本身不能说明它是否缺少记录。`,
};
