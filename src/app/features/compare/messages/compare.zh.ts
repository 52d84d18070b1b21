import type { Translation } from '#i18n/messages';
import type { compare as english } from './compare';

export const compare: Translation<typeof english> = {
  loading: '正在运行两边…',
  hitsOtherMessages:
    '这次运行包含针对单条消息的命令。在改动后的设置下，它们会命中别的消息或落空，所以差异未必由设置造成。',
  notFoundTitle: '无法打开这个比较',
  allChangesLink: '所有变更',
  allDifferencesLink: 'MiniKafka 与 Kafka 对比',
  learnLink: '选择另一个运行',
  shareButton: '分享',
  presentButton: '演示',
  exportButton: '导出视频',
  backButton: '上一步',
  nextButton: '下一步',
  leavePresentationButton: '退出',

  firstDifference: '第一处差异',
  nthDifference: (position, total) => `第 ${position} 处差异，共 ${total} 处`,
  sameSoFar: '到目前为止两个运行相同。',
  diverged: '两个运行已经出现分歧。',
  neverDiffer: '在两个运行都未结束期间，它们的 leader、ISR、日志和客户端结果都相同。',
  sameCountsSoFar: '到目前为止，两个运行的健康分区数和客户端结果都相同。',
  sameCounts: '在两个运行都未结束期间，它们的健康分区数和客户端结果都相同。',
  stepName: (name) => `步骤：${name}`,
  previousDifferenceButton: '上一处差异',
  nextDifferenceButton: '下一处差异',
  sliderName: '两个运行中的位置',
  sliderValue: (instant, last, time) => `位置 ${instant}，共 ${last}，${time}`,
  differenceList: (count) => `所有差异（${count}）`,

  outcomeLabel: '结果：',
  scoreboard: (acknowledged, failed, lost, duplicated, reordered) =>
    `${acknowledged} 条成功（其中 ${lost} 条丢失），${failed} 条失败，${duplicated} 条重复，${reordered} 条乱序。`,
  pending: (count) => `另有 ${count} 条尚无结果。`,
  worstWithoutWrites: (duration) => `最差的分区写入共暂停 ${duration}。`,
  withoutWrites: (duration) => `写入共暂停 ${duration}。`,
  fullScenarioLabel: '完整场景：',
  recordedOnRealClusters: '在真实集群上的录制：',
  recordingNote: '命令依照录制，但有些被缩短或时间不同。',
  singleRuleNote: '两边只有这一条规则不同。',

  dialogTitle: '与…比较',
  dialogNote: '在同一个播放位置下并排显示这个运行和另一个运行，并从第一处差异开始。',
  versionLabel: '另一个 Kafka 版本',
  settingLabel: '另一项设置',
  valueLabel: '新的值',
  currentValue: (value) => `当前为 ${value}`,
  runLabel: '另一个分支或运行',
  compareButton: '比较',
  sameValue: '这个运行已经是这个值，请输入不同的值。',
  noOtherRun: '要比较两个分支，请在这个运行的中途执行一条命令。',
};
