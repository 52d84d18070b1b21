import { grow, type Box, type Point } from '../numbers';
import type { KafkaLayout } from './layout';
import type { Placed } from './wire-places';
import { SIGN } from './wire-ways';

function squareAt({ x, y }: Point, half: number): Box {
  return grow({ x, y, width: 0, height: 0 }, half);
}

/** What selects a message: its own row and its sign. A shared track selects nobody. */
export function reachOf(
  { lane, y, port, room, tall }: Placed,
  sign: Point,
  { scale: k, phone, corridor }: KafkaLayout,
): readonly Box[] {
  // A phone has no words to press, and a finger needs more than a head.
  if (phone && lane === null) return [squareAt(sign, 10 * k)];
  const height = phone ? 11 : port === null ? 24 : tall ? 28 : 15;
  const above = phone || port !== null ? height / 2 : lane === null ? 5 : 19;
  const x = phone && port !== null ? corridor.from : room.from;
  const row = { x, y: y - above * k, width: room.to - x, height: height * k };
  return [row, squareAt(sign, SIGN * k)];
}

/** One path around all boxes and the head of an arrow. */
export function reachPath(boxes: readonly Box[], done: readonly Point[], k: number): string {
  const [before, tip] = done.slice(-2);
  const head =
    before === undefined || tip === undefined
      ? []
      : [
          squareAt(
            {
              x: tip.x - Math.sign(tip.x - before.x) * 3.5 * k,
              y: tip.y - Math.sign(tip.y - before.y) * 3.5 * k,
            },
            4.5 * k,
          ),
        ];
  return [...boxes, ...head]
    .map(({ x, y, width, height }) => `M${x},${y}h${width}v${height}h${-width}Z`)
    .join('');
}
