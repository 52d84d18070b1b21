import type { Translation } from '../../../i18n/messages';
import type { measureNames as english } from './measure-names';

export const measureNames: Translation<typeof english> = {
  producerWait: '生产者的最长等待',
  acknowledged: '已确认的记录',
  failed: '失败的记录',
  lost: '丢失的已确认记录',
  duplicated: '重复的记录',
  truncated: '被截断的记录',
  smallestIsr: 'ISR 的最少成员数',
  leaderChanges: 'leader 变更次数',
  underReplicatedTime: '副本不足的时长',
  offlineTime: '没有 leader 的时长',
  blockedPartitions: '拒绝写入的分区',
  recordsBehind: '落后于 leader 的记录数',
  copies: '最新记录的副本数',
  logLength: '日志中的记录数',
  finalIsr: '结束时的 ISR 成员数',
  leaderDownTime: '没有可用 leader 的时长',
  offlinePartitions: '离线的分区',
  usedPartitions: '有记录的分区',
  emptyPartitions: '空的分区',
  mostLeaders: '最忙的 broker 上的 leader 数',
  consumerWait: '消费者的等待',
  followerReads: '从 follower 读取的记录',
  reassignmentTime: '迁移耗时',
};
