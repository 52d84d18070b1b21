import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { clusterPage as english } from './cluster-page';

/** Chinese of cluster-page.ts. */
export const clusterPage: Translation<typeof english> = {
  tabsName: '视图',
  storyTab: '经过',
  brokersTab: '各个 broker',
  planTab: '重启计划',
  reportButton: '保存报告',

  underReplicatedLegend: '副本不足的分区',
  chartName: (underReplicated, offline) =>
    `分区数随时间变化的图表。${underReplicated}。${offline}。`,
  noEpisodes:
    '输入中没有随时间发生的变化。要了解事件经过，请添加 controller.log 以及各 broker 的 state-change.log 和 server.log。',
  nothingWrong: '每个分区都有 leader 且副本齐全。',
  nothingSeen: '最后已知的状态没有问题，但它们可能已经改变或并不完整。',
  copyButton: '复制',
  commandCopied: '命令已复制。请把 HOST:9092 换成你的某个 broker。',
  copyByHand: '浏览器不允许复制。请选中命令后手动复制。',

  whatIfTitle: '如果停止……',
  chooseBrokers: '请选择 broker。',
  chooseBrokersOrZone: '请选择 broker 或可用区。',
  zoneButton: (zone) => `可用区 ${zone}`,
  noZone: '无可用区',
  brokerButton: (broker) => `Broker ${broker}`,
  tileName: (broker, verdict) => `Broker ${broker}：${verdict}`,
  safeTile: '可单独停止',
  idleTile: '不在 ISR 中',
  neededTile: '恢复需要它',
  unknownTile: '未知',
  blocksWritesTile: '会阻止写入',
  offlineTile: '会使分区离线',
  clearButton: '清除',
  planButton: '规划滚动重启',
  allWarningsButton: (count) => `全部 ${number(count)} 条警告`,

  assignZonesTitle: '指定可用区',
  zoneField: '可用区',
  brokersField: 'Broker 编号',
  brokersExample: '例如 1, 4, 7-9',
  assignButton: '指定',
  resetZonesButton: '撤销所有指定',
  nameTheZone: '请输入可用区的名称。',
  nameTheBrokers: '请输入该可用区的 broker 编号，例如 1, 4。',
  notAnId: (word) => `“${word}”不是 broker 编号。请输入编号或范围，例如 1, 4, 7-9。`,
  noSuchBroker: (word) => `输入中没有 broker ${word}。请使用表中的编号。`,
  assigned: (zone, brokers) => `可用区 ${zone} 现在包含 ${brokers}。`,
  missingButton: (count) => `${number(count)} 个 ISR`,
  singlePoint: (name, count) => `${name}：${number(count)} 个分区`,
  noSinglePoints: '输入中没有这样的分区。',
  singlePointsUnknown: '输入中没有这样的分区，但它无法证明当前状态。',
  zonesUnknown: '部分 broker 没有可用区，因此无法判断可用区故障的后果。',
  commands: '命令',
  showOneLink: '查看一例',
};
