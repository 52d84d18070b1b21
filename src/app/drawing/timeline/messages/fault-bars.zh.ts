import type { Translation } from '#i18n/messages';
import type { faultBars as english } from './fault-bars';

export const faultBars: Translation<typeof english> = {
  faults: '故障',
  startOf: (fault) => `开始：${fault}`,
  repairOf: (fault) => `修复：${fault}`,
  span: (from, to) => `从 ${from} 秒到 ${to} 秒`,
  openSpan: (from) => `从 ${from} 秒起，未修复`,
  instant: (at) => `在 ${at} 秒`,
  described: (fault, span) => `${fault}。${span}。`,
  pointerHint: '拖动可移动或调整长度，点击可编辑或删除。',
  keyHint: '方向键调整时间。Enter 确认或打开表单，Esc 取消，Delete 删除故障。',
  startField: '开始时间（秒）',
  repairField: '修复时间（秒，留空表示不修复）',
  apply: '应用',
  delete: '删除故障',
  deleted: (fault) => `已删除：${fault}。`,
};
