import type { Translation } from '../../../../i18n/messages';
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
  runsAfterFrame: (frame) => `命令在第 ${frame} 帧之后执行：从这里到那一帧是一次完成的。`,
  previewHeading: '将会发生什么',
  moreEvents: (count) => `……另有 ${count} 条，最后一条：`,
  noImmediateChange: '不会立即改变什么。',
  laterResponse: (time, sentence) => `如果不做别的，${time} 之后：${sentence}`,
};
