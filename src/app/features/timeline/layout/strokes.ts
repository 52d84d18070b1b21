import type { Gap } from '../../../../worker/protocol';
import { durationText, type Fold } from './folds';
import type { FrameScale } from './scale';
import { textWidth } from './text-width';

/** Room between two lengths. */
const PADDING = 6;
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
