import type { Translation } from '#i18n/messages';
import type { progressPanel as english } from './progress-panel';

export const progressPanel: Translation<typeof english> = {
  cancelling: '正在取消…',
  percent: (percent) => `已完成 ${percent}%`,
};
