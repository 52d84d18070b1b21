import { number } from '../../../../i18n/format';
import type { Translation } from '../../../../i18n/messages';
import type { clusterReport as english } from './cluster-report';

/** Chinese of cluster-report.ts. */
export const clusterReport: Translation<typeof english> = {
  chartTitle: '副本不足和离线的分区数随时间的变化',
  underReplicated: '副本不足',
  offline: '离线',
  peak: (name, count) => `${name}（峰值：${count}）`,
  episodesTitle: '事件经过',
  omittedEpisodes: (count) => `另有 ${number(count)} 个较小的事件未列出。`,
  findingsTitle: '最后看到的状态',
  example: (partition) => `例如 ${partition}。`,
  lesson: '课程',
  labelled: (label, text) => `${label}：${text}`,
  andMore: (list, count) => `${list}，以及另外 ${number(count)} 个`,
  singlePointsTitle: '单个 broker 或可用区故障就会离线的分区',
  doubtsTitle: '输入无法证明的内容',

  brokersTitle: '各个 broker',
  brokerColumn: 'Broker',
  zoneColumn: '可用区',
  statusColumn: '最后已知状态',
  replicasColumn: '副本数',
  leadersColumn: 'Leader 数',
  preferredColumn: '首选 leader 数',
  missingColumn: '缺席的 ISR',
  unknown: '未知',
  statusSince: (status, time) => `${status}（${time}）`,
  inSyncStatus: '已同步',
  partlyInSyncStatus: '部分同步',
  outOfSyncStatus: '不在任何 ISR 中',
  missingStatus: '不在部分 ISR 中',
  fencedStatus: '被隔离',
  sessionLostStatus: 'ZooKeeper 会话丢失',
  shutDownStatus: '已关闭',
  logDirFailedStatus: '日志目录故障',
  offlineStatus: '离线',
  startedStatus: '已启动',
  unknownStatus: '未知',
  causeTitle: '最可能的原因',
  nextStepTitle: '下一步',
};
