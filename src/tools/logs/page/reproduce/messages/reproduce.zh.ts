import type { Translation } from '#i18n/messages';
import type { reproduce as english } from './reproduce';

/** Chinese of reproduce.ts. */
export const reproduce: Translation<typeof english> = {
  reproduceButton: '在沙盒中重现',
  reproduceHint: '构建一次具有这些 leader 和 ISR 的运行，看看换一种设置会怎样',
  searching: '正在搜索可能的经过…',
  cancelButton: '取消',
  noticeLabel: '一种可能的经过。',
  noticeExplanation: 'leader 和 ISR 来自你的日志，其余都是模拟的，时间也已缩短。',
  runTitle: '一次故障的一种可能经过',
  tooManyBrokers: (brokers, most) =>
    `没有找到可能的经过：这个分区涉及 ${brokers} 个 broker，而沙盒最多只有 ${most} 个。`,
  unsupportedSettings: '没有找到可能的经过：沙盒无法使用这些日志中的设置运行。',
  noStates: '没有找到可能的经过：日志中没有这个分区的 leader 或 ISR。',
  noHistoryForFirstState: (state) => `没有找到能到达第一个状态（${state}）的经过。`,
  noHistoryForChange: (from, to, number, total) =>
    `没有找到第 ${number} 个状态（共 ${total} 个）的经过：从（${from}）变为（${to}）。`,
  noHistoryAdvice: '这些日志行可能互相矛盾，也可能集群做了模拟无法做到的事。',
  partialButton: (count) => `重现它之前的 ${count} 个状态`,
  noLeader: '没有 leader',
  leader: (broker) => `leader 为 ${broker}`,
  leaderEpoch: (epoch) => `leader epoch 为 ${epoch}`,
  oneTopic: '该主题被删除后又重新创建。这次运行只涵盖刚才舞台上显示的那个主题。',
  allStatesMatch: (count) => `重放已确认：这次运行按顺序经过了你的日志中的全部 ${count} 个状态。`,
  firstStatesMatch: (count, total) =>
    `重放已确认：这次运行经过了你的日志中 ${total} 个状态的前 ${count} 个，并到此结束。`,
  leadIn: (frame) =>
    `每次运行都从健康的集群开始。你的日志从第 ${frame} 帧开始，之前的内容是虚构的。`,
  roomBetweenStates: '你的日志所显示的状态之间，可能还有未显示的状态。',
  unseenStates: (count) => `这次运行需要 ${count} 个这样的状态，才能从一个状态到达下一个。`,
  excludedStates: (count) =>
    `在你的日志只显示一次变更的地方，这次运行多了 ${count} 个状态，因为模拟无法一步完成该变更。`,
  otherCauses: (count) => `这次运行中有 ${count} 次变更的原因与你的日志不同。`,
  unprovenUncleanElections: (count) =>
    `这次运行有 ${count} 次 unclean 选举，你的日志并未证明这一点。`,
  reorderings: (count) => `这次运行为 ${count} 次选举调整了副本顺序，因为原顺序无法解释当选者。`,
  oneMinIsr: (minimum) =>
    `min.insync.replicas 可能在故障期间或之后被修改过。这次运行始终使用 ${minimum}，因此接受或拒绝的写入可能与你的集群不同。`,
  assumedSettings: (settings) => `你的日志未能证明以下设置，因此它们是假定的：${settings}。`,
  notReproduced: '时间、偏移量和 epoch 编号是这次运行自己的。',
};
