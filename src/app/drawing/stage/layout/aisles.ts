/**
 * How a record gets past text and stored records. It takes the widest aisle between them, and shrinks where even that
 * is too narrow, so it never covers anything.
 *
 *   [Producer] ──╮ [ Broker 1   a  b  _        ]
 *                ╰────────────────────╯
 */
import { bottomOf, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { intersects } from './labels';
import { boxAround, corridorOf, pathOf, type Path } from './paths';

export type Size = Pick<Box, 'width' | 'height'>;

/** How far an aisle may lie from the straight way. */
const DETOUR_MAX = 120;
/** What a stretch that is too narrow costs, as a length, for the square of what it lacks. */
const NARROW_COST = 6;

/** Obstacles that keep a record on a stage of this size. */
export function wallsOf({ width, height }: Size): readonly Box[] {
  return [
    { x: 0, y: -1, width, height: 1 },
    { x: 0, y: height, width, height: 1 },
    { x: -1, y: 0, width: 1, height },
    { x: width, y: 0, width: 1, height },
  ];
}

/** The largest box of this shape around a point that covers no obstacle, up to its full size. */
export function squeezed({ x, y }: Point, size: Size, obstacles: readonly Box[]): Box {
  let scale = 1;
  for (const box of obstacles) {
    const across = Math.max(box.x - x, x - rightOf(box)) / size.width;
    const down = Math.max(box.y - y, y - bottomOf(box)) / size.height;
    scale = Math.min(scale, 2 * Math.max(0, across, down));
  }
  const [width, height] = [size.width * scale, size.height * scale];
  return { x: x - width / 2, y: y - height / 2, width, height };
}

function gapBetween(one: Box, other: Box): number {
  return Math.max(
    0,
    other.x - rightOf(one),
    one.x - rightOf(other),
    other.y - bottomOf(one),
    one.y - bottomOf(other),
  );
}

/** The best way into a slot for something that needs `radius` on all sides. It enters from above, below or the right. */
export function aisleTo(
  slot: Point,
  { from, radius, obstacles }: { from: Point; radius: number; obstacles: readonly Box[] },
): Path {
  const around = grow(boxAround([from, slot]), DETOUR_MAX + radius);
  const near = obstacles.filter((box) => intersects(box, around));
  const tightnessOf = (path: Path): number =>
    corridorOf(path, 0).reduce((sum, stretch) => {
      const gap = near.reduce((most, box) => Math.min(most, gapBetween(stretch, box)), radius);
      return sum + NARROW_COST * (radius - gap) ** 2;
    }, 0);
  const through = (x: number, y: number): Path =>
    pathOf(from, { x: from.x, y }, { x, y }, { x, y: slot.y }, slot);
  const straight = through(slot.x, slot.y);
  if (tightnessOf(straight) === 0) return straight;
  const within = (places: readonly number[], middle: number): readonly number[] =>
    [...new Set(places)].filter((place) => Math.abs(place - middle) <= DETOUR_MAX);
  const heights = near.flatMap((box) =>
    [radius, radius * 0.6].flatMap((by) => [box.y - by, bottomOf(box) + by]),
  );
  const turns = near.map((box) => rightOf(box) + radius).filter((x) => x > slot.x);
  const xs = within([slot.x, ...turns], slot.x);
  const candidates = within([slot.y, ...heights], slot.y).flatMap((y) =>
    xs.map((x) => {
      const length =
        Math.abs(y - from.y) + Math.abs(x - from.x) + Math.abs(slot.y - y) + x - slot.x;
      return { x, y, length };
    }),
  );
  let best = { path: straight, cost: Infinity };
  for (const { x, y, length } of candidates.sort((one, other) => one.length - other.length)) {
    if (length >= best.cost) break;
    const path = through(x, y);
    const cost = length + tightnessOf(path);
    if (cost < best.cost) best = { path, cost };
  }
  return best.path;
}
