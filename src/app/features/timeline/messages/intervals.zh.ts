import type { intervals as english } from './intervals';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of intervals.ts. */
export const intervals: Translation<typeof english> = {
  paused: '被冻结',
  pausedFor: (length) => `被冻结 ${length}`,
  believesItLeads: '自认 leader',
  believes: '自认',
  fromFrame: (broker, what, frame) => `broker ${broker} 从第 ${frame} 帧起：${what}`,
};
