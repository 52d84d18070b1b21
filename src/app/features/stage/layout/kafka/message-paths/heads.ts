import { along, lengthOf } from '../../arrow';
import type { Point } from '../../../../../ui/layout/geometry';
import type { KafkaLayout } from '../layout';
import type { Placed } from './placement';

interface Headed {
  readonly way: readonly Point[];
  readonly done: readonly Point[];
  readonly bars: Point | null;
  readonly lost: Point | null;
  readonly gap: Point | null;
}

/** Unscaled: what a tip keeps free around it, how far it yields at a time, and the shortest arrow. */
const FREE = { x: 14, y: 13 };
const STEP = 4;
const SHORTEST = 9;

/**
 * On a track a head yields to the heads before it and, while it moves, to signs, which would seem to be its own.
 * It yields towards its own row, which nobody shares.
 */
export function headsApart<Mark extends Headed>(
  marks: readonly Mark[],
  placed: readonly Placed[],
  { scale: k, phone }: KafkaLayout,
): Mark[] {
  // On a phone clients share a track too.
  const onTrack = placed.map(({ port, lane }) => port !== null || (phone && lane !== null));
  const signs = marks.map(({ bars, lost, gap }) => bars ?? lost ?? gap).filter((at) => at !== null);
  const tips = marks
    .filter((_, index) => onTrack[index] !== true)
    .flatMap(({ done }) => done.slice(-1));
  const isNear = (others: readonly Point[], tip: Point): boolean =>
    others.some(({ x, y }) => Math.abs(y - tip.y) < FREE.y * k && Math.abs(x - tip.x) < FREE.x * k);
  return marks.map((mark, index) => {
    const row = placed[index];
    if (row?.entry.kind !== 'message' || onTrack[index] !== true) return mark;
    const moves = row.entry.traffic.state === 'moving';
    const isTaken = (tip: Point | undefined): boolean =>
      tip !== undefined && (isNear(tips, tip) || (moves && isNear(signs, tip)));
    const step = (mark.way[0]?.y === row.y ? -STEP : STEP) * k;
    const longest = lengthOf(mark.way);
    let { done } = mark;
    while (isTaken(done.at(-1))) {
      const length = lengthOf(done) + step;
      if (length < SHORTEST * k || length > longest) break;
      done = along(mark.way, 0, length);
    }
    tips.push(...done.slice(-1));
    return done === mark.done ? mark : { ...mark, done };
  });
}
