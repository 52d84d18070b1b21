import type { Translation } from '#i18n/messages';
import type { discovery as english } from './discovery';

export const discovery: Translation<typeof english> = {
  drag: '拖动滑块。你能得到不同的结果吗？',
  useSwitch: '还有一种结果没找到。试试滑块下方的开关。',
};
