import type { Translation } from '#i18n/messages';
import type { tryPanel as english } from './try-panel';

export const tryPanel: Translation<typeof english> = {
  chart: (outcome) => `滑块各个取值的图表：${outcome}。`,
  region: (from, to, name) => `从 ${from} 到 ${to}：${name}。`,
  computing: '正在计算…',
  showAllButton: '全部显示',
};
