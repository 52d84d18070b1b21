import { number } from '../../../../i18n/format';
import type { Translation } from '../../../../i18n/messages';
import type { clusterEpisodes as english } from './cluster-episodes';

/** Chinese of cluster-episodes.ts. */
export const clusterEpisodes: Translation<typeof english> = {
  fenced: (brokers) => `Controller 隔离 ${brokers}`,
  sessionLost: (brokers) => `${brokers} 从 ZooKeeper 中消失`,
  shutdown: (brokers) => `${brokers} 关闭`,
  logDirFailed: (brokers) => `${brokers} 的日志目录发生故障`,
  rollingRestart: (brokers) => `滚动重启 ${brokers}`,
  returns: (brokers) => `${brokers} 恢复`,
  returnsAfterRestart: (brokers) => `${brokers} 重启后恢复`,
  departure: (brokers) => `${brokers} 不再同步`,
  rejoin: (brokers) => `${brokers} 恢复同步`,
  lag: (brokers) => `${brokers} 因滞后被 leader 移出 ISR`,
  flapping: (brokers) => `${brokers} 反复离开并重新加入 ISR`,
  catchesUp: (brokers) => `${brokers} 追上 leader`,
  preferredElection: (brokers) => `首选 leader 选举把 leader 身份交给 ${brokers}`,
  backWithPreferred: (brokers) => `Leader 身份回到首选 leader，即 ${brokers}`,
  seenInOutput: '只有输出显示了这一变化，因此它发生在这里所示时间之前的某个时刻。',
  preferredOrFailover: '可能是首选 leader 选举，也可能是原 leader 重启过。',
  leaderMove: 'Leader 发生变更',
  electionOutsideIsr: '一次可能是 unclean 的选举',
  uncleanElection: '发生 unclean 选举',
  reassignment: '重分配迁移副本',
  deletion: '分区未见恢复就被删除',

  noChanges: '输入中没有与此对应的分区变化。',
  unseen: (count) =>
    `另有 ${number(count)} 个分区也在那里有副本，但输入没有显示它们的变化，因此这些数量可能偏少。`,
  lostReplica: (count) => `${number(count)} 个分区失去一个副本。`,
  lostAndNewLeader: (count, leaders) =>
    `${number(count)} 个分区失去一个副本，${number(leaders)} 个分区更换 leader。`,
  newLeader: (count) => `${number(count)} 个分区更换 leader。`,
  removals: (count) => `follower 共被移出 ${number(count)} 次。`,
  offline: (count) => `${number(count)} 个分区离线。`,
  belowMinIsr: (count) =>
    `${number(count)} 个分区的 ISR 小于 min.insync.replicas，acks=all 写入因此被阻止。`,
  deletedOffline: (count) => `${number(count)} 个被删除的分区最后处于离线状态。`,
  deletedUnderReplicated: (count) => `${number(count)} 个被删除的分区最后处于副本不足的状态。`,
  regainedLeader: (count) => `${number(count)} 个离线分区重新有了 leader。`,
  rejoined: (count) => `${number(count)} 个分区的副本重新加入 ISR。`,
  rejoinedWithin: (count, length) => `${number(count)} 个分区的副本重新加入 ISR，用时 ${length}。`,
  wasShortAlready: '部分中断服务的分区此前已失去另一个副本。',
  endsAfter: (length) => `故障在 ${length}后结束。`,
  reassigned: (count) => `${number(count)} 个分区的 ISR 发生变化。`,

  fitsCrash: '这符合崩溃的特征。',
  signsOfCrash: '之后有新进程启动，且日志中没有受控关闭。',
  fitsAnyOutage: '崩溃、长时间停顿或网络故障都有可能。',
  stoppedTooEarly: (brokers) => `停止 ${brokers} 时，另一个副本还没有同步。`,
  tooFewReplicas: '这些分区的副本太少，经不起任何重启。',
  causeUnknown:
    '输入没有说明原因。请添加当时的日志：controller.log 可确认是否宕机，leader 的 server.log 可确认 follower 是否滞后。',
  fitsReassignment: '缺少 state-change.log 时，重分配看起来也是这样。',
  fitsRemoval: (brokers) => `之后的副本列表中没有 ${brokers}，因此也可能是重分配。`,
  fitsNewTopic: '有一个主题有两个 id，因此它也可能是被删除后重新创建的。',
  fitsPreferred: '每个新 leader 都是第一个副本，原 leader 仍保持同步。',
  moveUnknown: '输入没有说明原因。请添加当时的 controller.log 和各 broker 的 state-change.log。',
  uncleanLoses: '未同步的副本成为了 leader，已确认的记录可能丢失。',
  outsideIsrLoses:
    '新 leader 不在日志显示的最后一个 ISR 中，已确认的记录可能丢失。请在原 leader 的 server.log 中查找“Truncating”。',
  startsEmpty: '以同一名称重新创建的主题是空的。',
  shareCause: (count) => `其中 ${number(count)} 个分区有如下共同点。`,
};
