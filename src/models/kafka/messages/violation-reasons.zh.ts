import type { Translation } from '#i18n/messages';
import type { violationReasons as english } from './violation-reasons';

export const violationReasons: Translation<typeof english> = {
  knownGap: (gap) => `根据源代码，真实的 Kafka 也有这个缺口：${gap}。`,
  droppedProposal: 'leader 放弃了自己提出的 ISR 变更，而 controller 仍然接受了它',
  minIsrRaised: 'controller 已经使用更高的 min.insync.replicas，而 leader 仍按旧值提交',
  unregisteredInElr: '被注销的 broker 仍留在 ELR 中，它的非正常关闭不会被发现',
  removedInElr: '被重新分配移除的副本仍留在 ELR 中，并带着空日志回来',
  uncleanCancellation: '启用 unclean 选举时，取消重新分配可能让一个被隔离的副本成为 ISR',
  uncleanElection: '这次运行发生过 unclean 选举，此后 Kafka 不再保证这一点。',
  lastKnownLeader: '这次运行作为最后手段选出了最后已知的 leader，此后 Kafka 不再保证这一点。',
  lostData:
    '这次运行中有 broker 丢失了磁盘上的记录，而 Kafka 只在足够多的副本保住记录时才保证这一点。',
  olderRules: '这次运行使用的规则比 Kafka 4.4 的旧。',
  olderRulesAnd: (more) => `这次运行使用的规则比 Kafka 4.4 的旧。${more}`,
};
