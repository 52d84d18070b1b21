import type { Translation } from '#i18n/messages';
import type { partitionList as english } from './partition-list';

/** Chinese of partition-list.ts. */
export const partitionList: Translation<typeof english> = {
  title: '分区（事件最多的在前）',
  search: '按主题或分区搜索',
  partitionColumn: '分区',
  healthColumn: '最后的状态',
  leaderColumn: 'Leader',
  replicasColumn: '副本',
  historyColumn: '发生了什么',
  noLeader: '没有 leader',
  belowMinIsr: '低于最小 ISR',
  underReplicated: '副本不足',
  healthy: '正常',
  deleted: '已删除',
  unknown: '未知',
  none: '无',
  uncleanElections: (count) => `${count} 次 unclean 选举`,
  leaderChanges: (count) => `${count} 次 leader 变更`,
  shrinks: (count) => `${count} 次 ISR 收缩`,
  expansions: (count) => `${count} 次重新加入`,
  deletions: (count) => `${count} 次主题删除`,
  shown: (shown, count) => `显示 ${count} 个中的 ${shown} 个。`,
  noMatch: (query) => `没有分区匹配“${query}”。`,
  moreButton: '显示更多',
  leaderLosses: (count) => `${count} 次失去 leader`,
};
