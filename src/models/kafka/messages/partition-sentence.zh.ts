import type { partitionSentence as english } from './partition-sentence';
import type { Translation } from '#i18n/messages';

/** Chinese of partition-sentence.ts. */
export const partitionSentence: Translation<typeof english> = {
  createdLeaderless: (replicas, isr) =>
    `controller 在 ${replicas} 上创建分区；没有 leader：ISR ${isr}。`,
  created: (replicas, leader, epoch, isr) =>
    `controller 在 ${replicas} 上创建分区；broker ${leader} 在 epoch ${epoch} 中是 leader：ISR ${isr}。`,
  fenced: (broker) => `controller 隔离 broker ${broker}。`,
  unfenced: (broker) => `controller 解除对 broker ${broker} 的隔离。`,
  shutdown: (broker) => `controller 开始 broker ${broker} 的受控关闭。`,
  registered: (broker) => `controller 重新注册 broker ${broker}。`,
  unregistered: (broker) => `controller 注销 broker ${broker}。`,
  alterPartition: (broker) => `controller 接受 broker ${broker} 的 AlterPartition 请求。`,
  preferredElection: 'controller 举行首选副本选举。',
  uncleanElection: 'controller 举行 unclean 选举。',
  minIsrChanged: 'controller 应用新的 min.insync.replicas。',
  electedFromIsr: (leader, epoch) =>
    `第一个活跃的 ISR 成员 broker ${leader} 成为 epoch ${epoch} 的 leader。`,
  electedFromElr: (leader, epoch) =>
    `broker ${leader} 从 ELR 中当选，成为 epoch ${epoch} 的 leader。`,
  electedLastKnown: (leader, epoch) =>
    `最后已知的 leader broker ${leader} 在 epoch ${epoch} 当选，它可能缺少已提交的记录。`,
  electedUnclean: (leader, epoch) =>
    `ISR 之外的 broker ${leader} 在 epoch ${epoch} 当选，它可能缺少已提交的记录。`,
  elected: (leader, epoch) => `broker ${leader} 成为 epoch ${epoch} 的 leader。`,
  electedWhileDown: (leader, epoch) =>
    `controller 在 epoch ${epoch} 选出 broker ${leader}，尽管该 broker 已经停机。`,
  leaderKept: (leader, epoch) => `broker ${leader} 仍是 leader，epoch 变为 ${epoch}。`,
  offline: (epoch) => `没有副本可以当选，分区在 epoch ${epoch} 中离线。`,
  stillOffline: '分区仍然没有 leader。',
  lastKnownLeader: (leader) => `最后已知的 leader 是 broker ${leader}。`,
  lastKnownLeaderCleared: '最后已知的 leader 被清除。',
  lastMemberKept: (broker) => `broker ${broker} 作为最后的成员留在 ISR 中。`,
  shrinkAccepted: (brokers, leader) =>
    `controller 按 broker ${leader} 的请求把 ${brokers} 移出 ISR。`,
  expansionAccepted: (brokers, leader) =>
    `controller 按 broker ${leader} 的请求把 ${brokers} 加入 ISR。`,
  isrNow: (isr) => `ISR 现为 ${isr}。`,
  elrNow: (elr) => `ELR 现为 ${elr}。`,
  isrAndElrNow: (isr, elr) => `ISR 现为 ${isr}，ELR 为 ${elr}。`,
  emptySet: '{}',
  partitionEpochNow: (epoch) => `partition epoch 现为 ${epoch}。`,
  logDirOffline: (broker) => `controller 得知 broker ${broker} 上的副本已离线。`,
  logDirAssigned: (broker) => `controller 记下 broker ${broker} 为副本选择的日志目录。`,
};
