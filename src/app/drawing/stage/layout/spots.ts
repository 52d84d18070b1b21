/** Finds room for a label or a record along a path. */
import { cross, range } from 'd3';
import { bottomOf, clamp, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { intersects } from './labels';
import { boxAround, lengthOf, pointAlong, type Path } from './paths';

type Size = Pick<Box, 'width' | 'height'>;

export interface Room extends Size {
  readonly obstacles: readonly Box[];
  /** The other arrows. A label on the far side of one would seem to belong to it. */
  readonly arrows: readonly Box[];
}

export interface Spot {
  readonly box: Box;
  /** The point of the path that it belongs to, as a share of its length. */
  readonly share: number;
  /** How far it is from where it should be, roughly in the stage's units. */
  readonly cost: number;
}

const SAMPLE_DISTANCE = 9;
/** Moving along the path costs less than leaving it. */
const ALONG_COST = 0.15;
const SHUNNED_COST = 45;
const SEPARATED_COST = 120;

/** The ways to shift a box from a point in one direction, by a share of its size and a distance: onto it, next to it, and farther away. */
const SHIFTS = [
  { share: 0, by: 0, cost: 0 },
  ...[
    { share: 0.25, by: 0, cost: 6 },
    { share: 0.5, by: 8, cost: 16 },
    { share: 0.5, by: 30, cost: 50 },
    { share: 0.5, by: 60, cost: 100 },
  ].flatMap(({ share, by, cost }) =>
    [-1, 1].map((sign) => ({ share: sign * share, by: sign * by, cost })),
  ),
];
/** The same in both directions, the cheapest first. */
const OFFSETS = cross(SHIFTS, SHIFTS, (x, y) => ({ x, y, off: x.cost + y.cost })).sort(
  (one, other) => one.off - other.off,
);

export function isFree(box: Box, obstacles: readonly Box[]): boolean {
  const around = grow(box, 1);
  return !obstacles.some((obstacle) => intersects(around, obstacle));
}

function sharesOf(path: Path): readonly number[] {
  const count = Math.max(1, Math.ceil(lengthOf(path) / SAMPLE_DISTANCE));
  return range(count + 1).map((index) => index / count);
}

/** A box around a point, kept on the stage. */
function boxAt({ x, y }: Point, { width, height }: Size, room: Size): Box {
  return {
    x: clamp(x - width / 2, { min: 2, max: room.width - width - 2 }),
    y: clamp(y - height / 2, { min: 2, max: room.height - height - 4 }),
    width,
    height,
  };
}

/** The free spot that is nearest to a share of the path; null if there is none that costs less than `costMax`.
 * It is in one of the `shunned` boxes only if the others are much farther. */
export function spotNear(
  path: Path,
  {
    size,
    share: wanted,
    costMax = Infinity,
    shunned = [],
  }: { size: Size; share: number; costMax?: number; shunned?: readonly Box[] },
  room: Room,
): Spot | null {
  if (size.width > room.width - 4) return null;
  const length = lengthOf(path);
  const samples = sharesOf(path)
    .map((share) => ({
      share,
      point: pointAlong(path, share),
      along: Math.abs(share - wanted) * length * ALONG_COST,
    }))
    .sort((one, other) => one.along - other.along);
  let best: Spot | null = null;
  // What is in the way of one candidate is usually in the way of the next.
  let blocker: Box | undefined;
  for (const { x, y, off } of OFFSETS) {
    if (off >= (best?.cost ?? costMax)) break;
    const [dx, dy] = [x.share * size.width + x.by, y.share * size.height + y.by];
    for (const { share, point, along } of samples) {
      const cost = off + along;
      if (cost >= (best?.cost ?? costMax)) break;
      const box = boxAt({ x: point.x + dx, y: point.y + dy }, size, room);
      const around = grow(box, 1);
      if (blocker !== undefined && intersects(around, blocker)) continue;
      blocker = room.obstacles.find((obstacle) => intersects(around, obstacle));
      if (blocker !== undefined) continue;
      const nearest = {
        x: clamp(point.x, { min: box.x, max: rightOf(box) }),
        y: clamp(point.y, { min: box.y, max: bottomOf(box) }),
      };
      const isSeparated = !isFree(boxAround([point, nearest]), room.arrows);
      const total =
        cost + (isFree(box, shunned) ? 0 : SHUNNED_COST) + (isSeparated ? SEPARATED_COST : 0);
      if (total < (best?.cost ?? costMax)) best = { box, share, cost: total };
    }
  }
  return best;
}

/** The places that a box can slide through along its path without covering anything, in the path's direction. */
export function runOf(path: Path, { box, share }: Spot, room: Room): readonly Box[] {
  const origin = pointAlong(path, share);
  const freeBoxes = (shares: readonly number[]): Box[] => {
    const found: Box[] = [];
    for (const each of shares) {
      const { x, y } = pointAlong(path, each);
      const center = {
        x: box.x + box.width / 2 + x - origin.x,
        y: box.y + box.height / 2 + y - origin.y,
      };
      const moved = boxAt(center, box, room);
      if (!isFree(moved, room.obstacles)) break;
      found.push(moved);
    }
    return found;
  };
  const shares = sharesOf(path);
  return [
    ...freeBoxes(shares.filter((each) => each < share).reverse()).reverse(),
    box,
    ...freeBoxes(shares.filter((each) => each > share)),
  ];
}
