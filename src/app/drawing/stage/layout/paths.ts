import { arc, curveLinearClosed, least, line, pairs, range } from 'd3';
import { type Point } from '../../../ui/layout/geometry';

const openLine = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);
const closedLine = line(openLine.x(), openLine.y()).curve(curveLinearClosed);

/** The SVG path of straight lines through some points. */
export function linePath(points: readonly Point[]): string {
  return openLine(points) ?? '';
}

export function polygonPath(corners: readonly Point[]): string {
  return closedLine(corners) ?? '';
}

export function verticalPath(x: number, top: number, bottom: number): string {
  return linePath([top, bottom].map((y) => ({ x, y })));
}

/** The SVG path of a ring around the origin, clockwise from the top. `radius` is that of its centre line. */
export function ringPath(ring: { radius: number; thickness: number; share: number }): string {
  const { radius, thickness, share } = ring;
  const [innerRadius, outerRadius] = [radius - thickness / 2, radius + thickness / 2];
  return arc()({ innerRadius, outerRadius, startAngle: 0, endAngle: 2 * Math.PI * share }) ?? '';
}

/** A polyline, as the list of its points. */
export type Path = readonly Point[];

function distance(one: Point, other: Point): number {
  return Math.sqrt((other.x - one.x) ** 2 + (other.y - one.y) ** 2);
}

/** A path through the points, without consecutive duplicates. */
export function pathOf(...points: Point[]): Path {
  return points.filter(
    (point, index) => index === 0 || distance(points[index - 1] ?? point, point) > 0,
  );
}

export function lengthOf(path: Path): number {
  return path.reduce((sum, point, index) => sum + distance(path[index - 1] ?? point, point), 0);
}

/** The point at `share` of a path's length, from 0 at its start to 1 at its end. */
export function pointAlong(path: Path, share: number): Point {
  let left = share * lengthOf(path);
  let from = path[0] ?? { x: 0, y: 0 };
  for (const to of path) {
    const length = distance(from, to);
    if (left < length)
      return {
        x: from.x + ((to.x - from.x) * left) / length,
        y: from.y + ((to.y - from.y) * left) / length,
      };
    left -= length;
    from = to;
  }
  return from;
}

/** The part of a path between two shares of its length. */
export function partOf(path: Path, one: number, other: number): Path {
  const [from, to] = [Math.min(one, other), Math.max(one, other)];
  const inner = path.filter((_, index) => {
    const share = lengthOf(path.slice(0, index + 1)) / lengthOf(path);
    return share > from && share < to;
  });
  return [pointAlong(path, from), ...inner, pointAlong(path, to)];
}

/** The direction of a path where it passes a point, in degrees clockwise from the right. */
export function angleAt(path: Path, point: Point): number {
  const detour = ([from, to]: [Point, Point]): number =>
    distance(from, to) === 0
      ? Infinity
      : distance(from, point) + distance(point, to) - distance(from, to);
  const [from = point, to = point] = least(pairs(path), detour) ?? [];
  return Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
}

/** `count` points along a cubic Bézier curve, without its start point. */
function curve([from, one, two, to]: readonly [Point, Point, Point, Point], count: number): Path {
  return range(1, count + 1).map((step) => {
    const [t, s] = [step / count, 1 - step / count];
    const at = (axis: 'x' | 'y'): number =>
      s * s * s * from[axis] + 3 * s * t * (s * one[axis] + t * two[axis]) + t * t * t * to[axis];
    return { x: Math.round(at('x') * 10) / 10, y: Math.round(at('y') * 10) / 10 };
  });
}

/** A curve that leaves one point and reaches the other horizontally. */
export function sideways(from: Point, to: Point): Path {
  const x = (from.x + to.x) / 2;
  return [from, ...curve([from, { x, y: from.y }, { x, y: to.y }, to], 20)];
}

/** The point `length` away from `from` in the direction of `to`, but at most half-way there. */
function towards(from: Point, to: Point, length: number): Point {
  const share = Math.min(0.5, length / Math.max(1, distance(from, to)));
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Rounds a path's corners. The number of points depends only on the number of corners, so two such paths can be interpolated. */
export function rounded(corners: Path, radius = 10): Path {
  const differs = (corner: Point) => (other: Point) => distance(corner, other) > 0.01;
  return corners.flatMap((corner, index) => {
    if (index === 0 || index === corners.length - 1) return corner;
    const before = corners.slice(0, index).findLast(differs(corner)) ?? corner;
    const after = corners.slice(index).find(differs(corner)) ?? corner;
    const [start, end] = [towards(corner, before, radius), towards(corner, after, radius)];
    // A repeated corner is already rounded, so it only adds its four points.
    if (!differs(corner)(corners[index - 1] ?? corner)) return range(4).map(() => end);
    const [one, two] = [towards(start, corner, radius), towards(end, corner, radius)];
    return [start, ...curve([start, one, two, end], 3)];
  });
}

/** A path shaped like a square bracket: horizontally from `from` to `x`, vertically along `x`, and horizontally to `to`. */
export function bracket(from: Point, x: number, to: Point): Path {
  return [from, { x, y: from.y }, { x, y: to.y }, to];
}
