import type { Translation } from '#i18n/messages';
import type { glossary as english } from './glossary';

export const glossary: Translation<typeof english> = {
  entryName: (title) => `词汇表：${title}`,
  glossaryLink: '词汇表',
  close: '关闭',
};
