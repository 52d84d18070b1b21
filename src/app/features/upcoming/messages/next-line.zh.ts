import type { nextLine as english } from './next-line';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of next-line.ts. */
export const nextLine: Translation<typeof english> = {
  now: '现在',
  in: (inMs) => `${inMs} 后`,
  next: (value, sentence) => `预定 ${value}：${sentence}`,
};
