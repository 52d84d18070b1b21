import { between, type Point } from '../../../ui/layout/geometry';

function draw(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${x},${y}`).join('L')}`;
}

/** The path through points, its last end `shorten` earlier. */
export function polyline(points: readonly Point[], shorten = 0): string {
  const last = points.at(-1);
  const before = points.at(-2);
  if (last === undefined || before === undefined) return '';
  const length = Math.hypot(last.x - before.x, last.y - before.y);
  const part = length === 0 ? 0 : Math.max(0, length - shorten) / length;
  const end = {
    x: before.x + (last.x - before.x) * part,
    y: before.y + (last.y - before.y) * part,
  };
  return draw([...points.slice(0, -1), end]);
}

/** A triangle at the end of the points, with how much shorter the line becomes; null when there is no line. */
export function arrowHead(
  points: readonly Point[],
  width: number,
): { readonly path: string; readonly shorten: number } | null {
  const tip = points.at(-1);
  const before = points.at(-2);
  if (tip === undefined || before === undefined) return null;
  const dx = tip.x - before.x;
  const dy = tip.y - before.y;
  const length = Math.hypot(dx, dy);
  if (length < 0.5) return null;
  const [ux, uy] = [dx / length, dy / length];
  const reach = 3 + width * 2.6;
  const half = 1.6 + width * 1.5;
  const back = { x: tip.x - ux * reach, y: tip.y - uy * reach };
  const path = `M${tip.x},${tip.y}L${back.x - uy * half},${back.y + ux * half}L${back.x + uy * half},${back.y - ux * half}Z`;
  return { path, shorten: reach };
}

/** The point at `t` of the line between two points. */
export function lerp(from: Point, to: Point, t: number): Point {
  return { x: between({ from: from.x, to: to.x }, t), y: between({ from: from.y, to: to.y }, t) };
}

/** The first part of a way, as long as `progress` of the whole and at least `least` px. */
export function along(points: readonly Point[], progress: number, least = 0): readonly Point[] {
  if (progress === 0 && least === 0) return [];
  let left = progress === 0 ? least : Math.max(least, lengthOf(points) * progress);
  const way: Point[] = points.slice(0, 1);
  while (left > 0) {
    const from = points[way.length - 1];
    const to = points[way.length];
    if (from === undefined || to === undefined) break;
    const length = distance(from, to);
    way.push(lerp(from, to, length === 0 ? 1 : Math.min(1, left / length)));
    left -= length;
  }
  return way;
}

/** How long a way is. */
export function lengthOf(points: readonly Point[]): number {
  return points.reduce((sum, point, index) => sum + distance(point, points[index + 1] ?? point), 0);
}

function distance(one: Point, other: Point): number {
  return Math.hypot(one.x - other.x, one.y - other.y);
}
