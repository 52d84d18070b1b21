import { messages } from '#i18n/messages';

/** A Try it in a picture or a video. */
export const tryFigure = messages('try-figure', {
  labelled: (label: string, value: string) => `${label}: ${value}`,
  range: (from: string, to: string) => `${from} to ${to}`,
  qualified: (text: string, detail: string) => `${text} (${detail})`,
});
