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
};
