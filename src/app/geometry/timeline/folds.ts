import type { FrameIndex, Ms } from '../../../kernel/ids';
import type { Gap } from '../../../worker/protocol';
import type { Layout } from './layout';
import { MARK_SPACING } from './marks';
import type { FrameScale } from './scale';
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
const PADDING = 6;
const FOLD_PADDING = 10;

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
  const padding = FOLD_PADDING + Math.max(0, MARK_SPACING - width / until);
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

/** Least distance of the strokes of stretches that have no room for words. */
const STROKE_SPACING = 8;

/** A stretch that is not folded. Its length starts at `textX`; null where the neighbours leave it no room. */
interface Stroke extends Gap {
  readonly x: number;
  readonly textX: number | null;
  /** Of its length. */
  readonly width: number;
}

/** Places of the stretches that are not folded: a stroke each, thinned so that none touch, under its length. */
export function strokesOf(
  gaps: readonly Gap[],
  folds: readonly Fold[],
  scale: FrameScale,
  until: number,
): readonly Stroke[] {
  const folded = new Set(folds.map(({ frame }) => frame));
  let last = -Infinity;
  const strokes = gaps.flatMap(({ frame, ms }) => {
    const x = scale.start(frame);
    if (folded.has(frame) || frame >= until || x - last < STROKE_SPACING) return [];
    last = x;
    return [{ frame, ms, x }];
  });
  let free = scale.start(0);
  return strokes.map((stroke, index) => {
    const { ms, x } = stroke;
    const width = textWidth(durationText(ms), { size: 11 });
    const isCrowded = (strokes[index + 1]?.x ?? scale.right) - x < width + PADDING;
    const textX = Math.max(free, x - (isCrowded ? width : width / 2));
    const fits = textX <= x + STROKE_SPACING && textX + width <= scale.right;
    if (fits) free = textX + width + PADDING;
    return { ...stroke, width, textX: fits ? textX : null };
  });
}

/**
 * Start of one of the written `lengths`: beside the playhead where that would cover it, on the side of its stroke if it
 * can; null where its neighbours leave it no room there.
 */
export function lengthPlace(
  lengths: readonly Stroke[],
  index: number,
  playhead: { readonly x: number; readonly width: number },
  scale: FrameScale,
): number | null {
  const { x = 0, textX = null, width = 0 } = lengths[index] ?? {};
  const left = playhead.x - 4 - width;
  const right = playhead.x + playhead.width + 4;
  if (textX === null || textX <= left || textX >= right) return textX;
  const before = lengths[index - 1];
  const from = (before?.textX ?? 0) + (before?.width ?? 0) + PADDING;
  const to = (lengths[index + 1]?.textX ?? scale.right) - width - PADDING;
  const sides = x < playhead.x + playhead.width / 2 ? [left, right] : [right, left];
  return sides.find((side) => (side < textX ? side >= from : side <= to)) ?? null;
}
