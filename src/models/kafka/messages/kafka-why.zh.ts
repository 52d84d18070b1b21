import type { kafkaWhy as english } from './kafka-why';
import type { Translation } from '#i18n/messages';

/** Chinese of kafka-why.ts. */
export const kafkaWhy: Translation<typeof english> = {
  now: '现在',
  inTime: (time) => `${time} 后`,
  noReplica: (broker) => `broker ${broker} 上没有这个分区的副本。`,
  noLeader: '没有 leader。',
  inElr: '它在 ELR 中：controller 相信它有全部已提交的记录，ISR 为空时可以当 leader。',
  zombie: (broker, own, leader, epoch) =>
    `broker ${broker} 以为自己在 epoch ${own} 中是 leader，但 epoch ${epoch} 的 leader 是 broker ${leader}。`,
  zombieWithoutLeader: (broker, own, epoch) =>
    `broker ${broker} 以为自己在 epoch ${own} 中是 leader，但 epoch ${epoch} 中没有 leader。`,
  zombieAccepts:
    '只要在运行，它仍接受 acks=1；只有它自己的 ISR 全都得到记录，acks=all 才会成功。下一任 leader 没有的记录会丢失。',
  leaderUnaware: (broker, epoch) =>
    `就 controller 而言，broker ${broker} 在 epoch ${epoch} 中是 leader，但它还没有读到。`,
  leadsNotRunning: (broker, epoch) =>
    `就 controller 而言，broker ${broker} 在 epoch ${epoch} 中是 leader，但它没有在运行。`,
  proposalPending: (isr) => `它已申请 ISR ${isr}，尚未得到确认。`,
  leads: (broker, epoch, isr) =>
    `broker ${broker} 在 epoch ${epoch} 中是 leader，始终在 ISR ${isr} 中。`,
  inIsrLeaderUnread: (broker, leader) =>
    `broker ${broker} 在 ISR 中，leader ${leader} 还没有读到自己是 leader：只有 controller 能改变这一点。`,
  inIsrLeaderDown: (broker, leader) =>
    `broker ${broker} 在 ISR 中，leader ${leader} 没有在运行：只有 controller 能改变这一点。`,
  outsideLeaderUnread: (broker, leader) =>
    `broker ${broker} 不在 ISR 中，leader ${leader} 还没有读到自己是 leader：没有谁申请让它加入。`,
  outsideLeaderDown: (broker, leader) =>
    `broker ${broker} 不在 ISR 中，leader ${leader} 没有在运行：没有谁申请让它加入。`,
  notRegistered: '没有注册',
  isFenced: '被隔离',
  isLeaving: '正被隔离',
  isStopping: '正在停止',
  notInIsr: '不在 ISR 中',
  inNeither: '既不在 ISR 中也不在 ELR 中',
  canBeElected: (broker) => `broker ${broker} 可以当选：分区的下一次改动就会选它。`,
  notElected: (broker, reason) => `broker ${broker} ${reason}。`,
  notElectedBoth: (broker, reason, other) => `broker ${broker} ${reason}，而且${other}。`,
  afterResume: '要等该 broker 恢复运行之后',
  unlessCrashed: '前提是它的磁盘保留了全部记录：崩溃可能丢掉尚未刷盘的部分。',
  crashedLeavesElr: '崩溃后重启的 broker 会被移出 ELR。',
  firstLeads: (set) => `${set} 中第一个解除隔离的会成为 leader，不会丢失记录。`,
  firstMayLack: (set) =>
    `${set} 中第一个解除隔离的会成为 leader。在这个版本中，它可能缺少过小的 ISR 提交的记录。`,
  lastKnownAwaited: (leader) => `ISR 和 ELR 都为空：要等最后已知的 leader，即 broker ${leader}。`,
  uncleanOn:
    '允许 unclean 选举：controller 下次检查这个分区时，任何解除隔离的副本都可以当选。仅修改设置不会触发检查。',
  uncleanIgnored: 'unclean 选举已启用，但在 Kafka 3.9 之前，KRaft controller 会忽略这项设置。',
  uncleanOff: '不允许 unclean 选举：副本仅仅在运行还不足以当选。',
  offlineElectable: (epoch) => `从 epoch ${epoch} 起没有 leader，但现在有副本可以当选。`,
  offlineIsr: (epoch, isr) => `从 epoch ${epoch} 起没有 leader：ISR ${isr} 中没有成员能当选。`,
  offlineElr: (epoch, elr) =>
    `从 epoch ${epoch} 起没有 leader：ISR {} 和 ELR ${elr} 中没有成员能当选。`,
  isrLeaderless: (isr) => `ISR 为 ${isr}，没有 leader。`,
  leaderHasOldIsr: (leader, isr) => `leader ${leader} 仍按 ${isr} 计算：它还没有读到这次改动。`,
  usesMaximalIsr: (leader, isr) =>
    `leader ${leader} 已申请 ${isr}；得到响应之前，它按两个集合中较安全的那个计算。`,
  usesProposedIsr: (leader, isr) => `leader ${leader} 已申请 ${isr}，并立即按它计算。`,
  enough: (size, min) => `它的大小 ${size} 达到 min.insync.replicas ${min}：接受 acks=all。`,
  tooFew: (size, min) =>
    `它的大小 ${size} 低于 min.insync.replicas ${min}：拒绝 acks=all，高水位不动。`,
  tooFewMoves: (size, min) =>
    `它的大小 ${size} 低于 min.insync.replicas ${min}：拒绝 acks=all，但在这个版本中高水位照样移动。`,
  takesNoWrite: (leader) =>
    `broker ${leader} 现在没有履行 leader 的职责：无论 ISR 多大，它都不接受写入。`,
  elr: (elr) =>
    `ELR ${elr}：它们离开了过小的 ISR，被认为有全部已提交的记录，ISR 为空时可以当 leader。`,
  isr: (isr, epoch) => `ISR 为 ${isr}，即 controller 以 partition epoch ${epoch} 注册的集合。`,
  isDown: (broker) => `broker ${broker} 已停机。`,
  hasStopped: (broker) => `broker ${broker} 已停止。`,
  isPaused: (broker) => `broker ${broker} 被冻结。`,
  isStarting: (broker) => `broker ${broker} 正在启动，还没有得知自己已注册。`,
  isStillFenced: (broker) => `broker ${broker} 已注册，仍被隔离。`,
  waitsForUnfencing: (broker) => `broker ${broker} 等待解除隔离的通知。`,
  brokerStopping: (broker) => `broker ${broker} 正在停止。`,
  brokerNotRegistered: (broker) => `broker ${broker} 没有注册。`,
  hasFenced: (broker) => `controller 已隔离 broker ${broker}。`,
  sessionEnds: (until) => `没有心跳的话，它的会话过期时间：${until}；之后的下一次检查会隔离它。`,
  sessionUnwatched: 'controller 没有在运行：在它运行之前，没有谁会被隔离。',
  downNoFetch: (broker) => `broker ${broker} 不拉取：它已停机。`,
  pausedNoFetch: (broker) => `broker ${broker} 不拉取：它被冻结。`,
  zombieNoFetch: (broker, epoch) =>
    `broker ${broker} 不拉取：它以为自己在 epoch ${epoch} 中是 leader。`,
  leaderlessNoFetch: (broker) => `broker ${broker} 不拉取：它不知道有 leader。`,
  stoppingNoFetch: (broker) => `broker ${broker} 不拉取：它正在停止。`,
  fetchesFromOther: (broker, leader) => `broker ${broker} 仍向 broker ${leader} 拉取。`,
  stoppedFetching: (broker) => `broker ${broker} 已停止拉取：只有新的元数据才会让它重新开始。`,
  fetchesNow: (broker) => `broker ${broker} 现在拉取。`,
  backsOff: (broker, until) => `broker ${broker} 在退避：再次拉取的时间：${until}。`,
  fetchParked: (until) => `它的拉取在 leader 处等待；若没有数据，得到响应的时间：${until}。`,
  linkDisconnected: (from, to) =>
    `它的拉取没有响应：从 broker ${from} 到 broker ${to} 的链路断开。`,
  linkHeld: (from, to) => `它的拉取没有响应：从 broker ${from} 到 broker ${to} 的链路被扣住。`,
  fetchLost: (until) => `它的拉取没有响应在途中；若等不到，放弃等待的时间：${until}。`,
  fetchHeld: '它的拉取或响应被扣住。',
  fetchAtPaused: '它的拉取没有响应：leader 被冻结。',
  fetchInFlight: '它的拉取在途中，去程或回程。',
};
