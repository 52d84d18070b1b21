import type { terms as english } from './terms';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of terms.ts. */
export const terms: Translation<typeof english> = {
  glossary: (title) => `词汇表：${title}`,
  glossary2: '词汇表',
  close: '关闭',
};
