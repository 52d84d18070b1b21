import type { FrameIndex, Ms } from '../../../../core/ids';
import type { Gap } from '../../../../worker/protocol';
import type { Layout } from './layout';
import { MARK_SPACING } from './marks';
import { textWidth } from './text-width';

/** A stretch without a frame that is folded to the width of its words. */
export interface Fold {
  readonly frame: FrameIndex;
  readonly ms: Ms;
  readonly text: string;
  readonly width: number;
}

/** Part of the timeline that folds may take at most; and where the frames stand closer than their marks. */
const SHARE = 0.36;
const DENSE_SHARE = 0.14;
const PADDING = 10;

/** A length of virtual time in few characters: 4.3 s, 45 s. */
export function durationText(ms: Ms): string {
  const tenths = Math.round(ms / 100);
  if (ms < 1_000) return `${ms} ms`;
  return tenths < 100 ? `${tenths / 10} s` : `${Math.round(ms / 1_000)} s`;
}

/** Where folds and strokes begin: just above the first band. */
export function foldTop({ bands, playhead }: Layout): number {
  return (bands[0]?.y ?? playhead.top) - 2;
}

/** Room for folds in px: what the marks of all frames leave over. */
function roomFor(width: number, frames: number): number {
  const spare = width - (MARK_SPACING + 0.1) * frames;
  return spare < 0 ? DENSE_SHARE * width : Math.min(SHARE * width, spare);
}

/** The longest stretches that fit before frame `until` (the number of frames shown), in the order of frames. */
export function foldsOf(gaps: readonly Gap[], width: number, until: number): readonly Fold[] {
  const taken: Fold[] = [];
  let room = roomFor(width, until);
  // Marks that are wider than their frames stand out into the fold beside them.
  const padding = PADDING + Math.max(0, MARK_SPACING - width / until);
  const inOrder = gaps
    .filter(({ frame }) => frame < until)
    .toSorted((one, other) => other.ms - one.ms || one.frame - other.frame);
  for (const { frame, ms } of inOrder) {
    const text = durationText(ms);
    const fold = { frame, ms, text, width: textWidth(text, { size: 11 }) + padding };
    if (fold.width > room) break;
    room -= fold.width;
    taken.push(fold);
  }
  return taken.sort((one, other) => one.frame - other.frame);
}
