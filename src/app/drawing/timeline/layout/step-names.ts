/**
 * The steps of a user's run: a row of dots, and their names above it. Steps often follow each other within a few ms, so
 * both move aside for their neighbours.
 */
import { sum } from 'd3';
import { labelWidth } from './layout';
import type { FrameScale } from './scale';
import type { Marker, MarkerLabel } from './steps';

/** In px. A pile of dots gets the first of these distances that moves none of them too far. */
const DOT_SPACINGS = [11, 5, 2];
const DOT_SHIFT_MAX = 48;
const NAME_GAP = 14;
const NAME_SHIFT_MAX = 200;
/** More names make the row hard to scan. The other steps keep their dot and its tooltip. */
const NAMES_MAX = 7;
const NAMES_TRIED = 24;

interface Box {
  /** Where its middle belongs. */
  readonly x: number;
  readonly width: number;
}

/** The middles of boxes that keep their order and move as little as possible. Null if one has to move more than `most`. */
function sideBySide(
  boxes: readonly Box[],
  { left, right }: { left: number; right: number },
  most: number,
): readonly number[] | null {
  if (sum(boxes, ({ width }) => width) > right - left) return null;
  // Boxes that touch move as one row. `pull` adds up where each of them would have the row begin.
  const rows: { count: number; width: number; pull: number; start: number }[] = [];
  const startOf = (count: number, width: number, pull: number): number =>
    Math.max(left, Math.min(right - width, pull / count));
  for (const box of boxes) {
    let [count, width, pull] = [1, box.width, box.x - box.width / 2];
    for (let last = rows.at(-1); last !== undefined; last = rows.at(-1)) {
      if (last.start + last.width <= startOf(count, width, pull)) break;
      pull += last.pull - count * last.width;
      count += last.count;
      width += last.width;
      rows.pop();
    }
    rows.push({ count, width, pull, start: startOf(count, width, pull) });
  }
  const middles: number[] = [];
  for (const { count, start } of rows) {
    let edge = start;
    for (const { width } of boxes.slice(middles.length, middles.length + count)) {
      middles.push(edge + width / 2);
      edge += width;
    }
  }
  return boxes.every(({ x }, at) => Math.abs((middles[at] ?? x) - x) <= most) ? middles : null;
}

export function hasDot({ kind }: Marker): boolean {
  return kind !== 'command';
}

export function withDotsApart(markers: readonly Marker[], scale: FrameScale): readonly Marker[] {
  const dots = markers.filter(hasDot);
  for (const width of DOT_SPACINGS) {
    const room = { left: scale.left - width / 2, right: scale.right + width / 2 };
    const boxes = dots.map(({ x }) => ({ x, width }));
    const middles = sideBySide(boxes, room, DOT_SHIFT_MAX);
    if (middles === null) continue;
    const moved = new Map(dots.map((dot, at) => [dot, middles[at]]));
    return markers.map((marker) => ({ ...marker, x: moved.get(marker) ?? marker.x }));
  }
  return markers;
}

/** The names that have room, in order: that of `current`, then each name once by rank, and then the repeated ones. */
export function namesAbove(
  markers: readonly Marker[],
  scale: FrameScale,
  current?: Marker,
): readonly MarkerLabel[] {
  const seen = new Map<string, number>();
  const ranked = markers
    .filter((marker) => hasDot(marker) && marker.name !== '')
    .map((marker) => {
      const repeats = seen.get(marker.name) ?? 0;
      seen.set(marker.name, repeats + 1);
      return { marker, repeats: marker === current ? -1 : repeats };
    })
    .sort((one, other) => one.repeats - other.repeats || one.marker.rank - other.marker.rank);
  // The row has nothing to the left of the tracks, so names may reach there.
  const room = { left: 0, right: scale.right + NAME_GAP };
  let labels: readonly MarkerLabel[] = [];
  for (const { marker } of ranked.slice(0, NAMES_TRIED)) {
    const named = [...labels, marker].sort((one, other) => one.frame - other.frame);
    const boxes = named.map(({ x, name }) => ({ x, width: labelWidth(name) + NAME_GAP }));
    const middles = sideBySide(boxes, room, NAME_SHIFT_MAX);
    if (middles === null) continue;
    labels = named.map((each, at) => {
      const [middle, half] = [middles[at] ?? 0, (boxes[at]?.width ?? 0) / 2];
      return { ...each, left: middle - half, right: middle + half, flipped: false };
    });
    if (labels.length === NAMES_MAX) break;
  }
  return labels;
}
