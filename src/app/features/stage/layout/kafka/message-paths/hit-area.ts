import type { Box, Point } from '../../../../../ui/layout/geometry';
import type { KafkaLayout } from '../layout';
import type { Placed } from './placement';
import { ROW, UNDER_WORDS } from './rows';
import { SIGN } from './routes';

function squareAt({ x, y }: Point, half: number): Box {
  return { x: x - half, y: y - half, width: 2 * half, height: 2 * half };
}

/** What selects a message: its own row and its sign. A shared track selects nobody. */
export function hitAreaOf(
  { lane, y, port, room, form }: Placed,
  sign: Point,
  { scale: k, phone, corridor }: KafkaLayout,
): readonly Box[] {
  // A phone has no words to press, and a finger needs more than a head.
  if (phone && lane === null) return [squareAt(sign, 10 * k)];
  const height = ROW[form];
  const above = height / 2 + (form === 'above' ? UNDER_WORDS : 0);
  const x = phone && port !== null ? corridor.from : room.from;
  const row = { x, y: lane === null ? 0 : y - above * k, width: room.to - x, height: height * k };
  return [row, squareAt(sign, SIGN * k)];
}

function boxPath({ x, y, width, height }: Box): string {
  return `M${x},${y}h${width}v${height}h${-width}Z`;
}

/** One path around all boxes and the head of an arrow. */
export function hitAreaPath(boxes: readonly Box[], done: readonly Point[], k: number): string {
  const path = boxes.map(boxPath).join('');
  const [before, tip] = done.slice(-2);
  if (before === undefined || tip === undefined) return path;
  const x = tip.x - Math.sign(tip.x - before.x) * 3.5 * k;
  const y = tip.y - Math.sign(tip.y - before.y) * 3.5 * k;
  return path + boxPath(squareAt({ x, y }, 4.5 * k));
}
