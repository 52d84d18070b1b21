import type { Translation } from '#i18n/messages';
import type { tryFigure as english } from './try-figure';

export const tryFigure: Translation<typeof english> = {
  labelled: (label, value) => `${label}：${value}`,
  range: (from, to) => `${from} 至 ${to}`,
  qualified: (text, detail) => `${text}（${detail}）`,
};
