import type { Translation } from '../../i18n/messages';
import type { challengeVerdict as english } from './challenge-verdict';

export const challengeVerdict: Translation<typeof english> = {
  recordLost: (values) => `${values} 已被确认，而新 leader 没有它`,
  otherValue: (field, got, wanted) => `${field} 是 ${got}，而目标需要 ${wanted}`,
  noSuchEvent: (type) => `目标需要一个 ${type} 事件，但还没有符合的事件`,
  clockHasNotRun: '只有时钟停下时才检查目标',
  runClock: '让时钟继续走',
  tryAnother: '换一个操作试试',
  electOnlyComplete: '先让副本追上，再让它成为 leader',
  notReached: '集群还没有达到目标所描述的状态',
  inPartition: (partition, reason) => `在 ${partition} 中，${reason}`,
  belowMinIsrAnd: (partition, reason) => `${partition} 低于 min.insync.replicas，而且 ${reason}`,
  noSuchPartition: (partition) => `这次运行没有分区 ${partition}`,
  thePartition: '该分区',
  otherCount: (counted, got, wanted) => `${counted}有 ${got} 个，而目标需要 ${wanted} 个`,
  otherLeaderCount: (broker, got, wanted) =>
    `broker ${broker} 是 ${got} 个分区的 leader，而目标需要 ${wanted} 个`,
  underReplicatedPartitions: '副本不足的分区',
  underMinIsrPartitions: '低于 min.insync.replicas 的分区',
  offlinePartitions: '离线的分区',
  imbalancedPartitions: '不由首选 leader 领导的分区',
  underReplicatedPartitionsRose: (partition) => `${partition} 出现过副本不足`,
  underMinIsrPartitionsRose: (partition) => `${partition} 曾低于 min.insync.replicas`,
  offlinePartitionsRose: (partition) => `${partition} 曾经离线`,
  imbalancedPartitionsRose: (partition) => `${partition} 曾失去首选 leader`,
  oneAtATime: '只在没有分区副本不足时才停止 broker',
  keepBrokersRunning: '让该分区的 broker 保持运行和连通',
  solvedReleased: '这次尝试完成的是旧版挑战。想做新的挑战，请再试一次。',
};
