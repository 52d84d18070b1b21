import type { spells as english } from '../en/spells';
import type { Translation } from '../messages';

/** Chinese of en/spells.ts. */
export const spells: Translation<typeof english> = {
  paused: '被冻结',
  pausedFor: (length) => `被冻结 ${length}`,
  believesItLeads: '自认 leader',
  believes: '自认',
  fromFrame: (broker, what, frame) => `broker ${broker} 从第 ${frame} 帧起：${what}`,
};
