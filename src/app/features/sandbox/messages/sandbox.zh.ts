import type { Translation } from '#i18n/messages';
import type { sandbox as english } from './sandbox';

export const sandbox: Translation<typeof english> = {
  dialogTitle: '执行命令',
  formTitle: (name) => `命令：${name}`,
  filterLabel: '名称',
  noMatch: (filter) => `没有名称中含“${filter}”的命令。`,
  optionalField: (label) => `${label}（可选）`,
  previewFailed: '无法预览。',
  run: '执行',
  otherCommand: '换一条命令',
  previewHeading: '将会发生什么',
  previewEvents: '其间的事件',
  runsAfterEvents: '命令会等正在进行的事件结束后再执行。',
  moreEvents: (count) => `……另有 ${count} 条，最后一条：`,
  replicasLegend: '持有副本的 broker',
  preferredLeader: '首选 leader',
  pickABroker: '请至少选择一个 broker。',
  addsReplicas: (brokers) => `添加：${brokers}。`,
  removesReplicas: (brokers) => `移除：${brokers}。`,
  noSpareBroker:
    '每个 broker 都已有副本。想要带空闲 broker 的集群，请打开沙盒的“设置”，再选副本数。',
  keepsReplicas: '不添加也不移除副本。',
  reassignmentInProgress: '有一次重新分配正在进行。',
};
