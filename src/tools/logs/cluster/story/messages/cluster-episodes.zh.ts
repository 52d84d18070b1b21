import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterEpisodes as english } from './cluster-episodes';

const clause = (effect: string) => (count: number) => `${number(count)} 个分区${effect}`;

/** Chinese of cluster-episodes.ts. */
export const clusterEpisodes: Translation<typeof english> = {
  fenced: (brokers) => `Controller 隔离 ${brokers}`,
  sessionLost: (brokers) => `${brokers} 从 ZooKeeper 中消失`,
  absent: (brokers) => `新 controller 接管时缺少 ${brokers}`,
  shutdown: (brokers) => `${brokers} 关闭`,
  logDirFailed: (brokers) => `${brokers} 上有日志目录发生故障`,
  overdueRequest: (brokers) => `${brokers} 在超时很久之后才取消一个请求`,
  noZooKeeper: (brokers) => `${brokers} 收不到 ZooKeeper 的响应`,
  uncleanStart: (brokers) => `${brokers} 启动时没有正常关闭标记文件`,
  start: (brokers) => `${brokers} 重新启动或重新注册`,
  return: (brokers) => `${brokers} 被解除隔离`,
  lag: (leaders, _, brokers) => `${brokers} 因滞后被 ${leaders} 移出 ISR`,
  rejectedWrite: clause('拒绝 acks=all 写入'),
  departure: (brokers) => `${brokers} 离开 ISR`,
  rejoin: (brokers) => `${brokers} 重新加入 ISR`,
  preferredElection: (brokers) => `Leader 身份回到 ${brokers} 上的首选 leader`,
  leaderMove: (brokers) => `Leader 身份转到 ${brokers}`,
  uncleanElection: (brokers) => `${brokers} 在标记为 unclean 的选举中当选`,
  electionOutsideIsr: (brokers) => `${brokers} 从最后显示的 ISR 之外当选`,
  truncation: (brokers) => `${brokers} 截断记录`,
  cannotFetch: (followers, leader) => `${followers} 无法从 ${leader} 拉取`,
  reassignment: '有副本被添加或移除',
  deletion: '分区未见恢复就被删除',
  someBroker: '某个 broker',

  lostReplica: clause('失去一个同步副本'),
  newLeader: clause('更换 leader'),
  belowMinIsr: clause('的 ISR 小于最后已知的 min.insync.replicas'),
  offline: clause('处于离线状态'),
  regainedLeader: clause('重新有了 leader'),
  rejoined: clause('的副本重新加入 ISR'),
  truncated: clause('被截断'),
  deletedOffline: clause('最后处于离线状态'),
  deletedUnderReplicated: clause('最后处于副本不足的状态'),
  clauseComma: '，',
  andClause: (clauses, last) => `${clauses}，${last}`,
  reassigned: (count) => `${number(count)} 个分区的 ISR 发生变化。`,

  noShutdownFile: '有一次启动没有找到正常关闭标记文件。',
  belowHighWatermark: '截断到高水位以下会删除已提交的记录。',
  mayBeAcknowledged: '日志行没有说明这些记录是否已被确认。',
  mayLackRecords:
    '新 leader 可能缺少已确认的记录。其他副本启动时会截断这些记录，所以请先复制已宕机副本的日志。',
  notCountedAbove: '这些分区没有计入上一个事件。',
  repeats: '同一个副本不止一次出现这种情况。',
  firstFault: '这是日志行显示的第一个故障，它可能与之后的事件无关。',
};
