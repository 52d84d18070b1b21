import { arc, curveLinearClosed, line, range } from 'd3';
import { type Point } from '../../../ui/layout/geometry';

const openLine = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
);
const closedLine = line(openLine.x(), openLine.y()).curve(curveLinearClosed);

/** The SVG path of straight lines through some points. */
export function linePath(points: readonly Point[]): string {
  return openLine(points) ?? '';
}

/** The same path, closed. */
export function polygonPath(corners: readonly Point[]): string {
  return closedLine(corners) ?? '';
}

/** The SVG path of a vertical line. */
export function verticalPath(x: number, top: number, bottom: number): string {
  return linePath([top, bottom].map((y) => ({ x, y })));
}

/** The SVG path of a ring around the origin, clockwise from the top. `radius` is that of its centre line. */
export function ringPath(ring: { radius: number; thickness: number; share: number }): string {
  const { radius, thickness, share } = ring;
  const [innerRadius, outerRadius] = [radius - thickness / 2, radius + thickness / 2];
  return arc()({ innerRadius, outerRadius, startAngle: 0, endAngle: 2 * Math.PI * share }) ?? '';
}

/** The corners of a line. */
export type Path = readonly Point[];

function distance(one: Point, other: Point): number {
  return Math.sqrt((other.x - one.x) ** 2 + (other.y - one.y) ** 2);
}

/** A path through some points, without those that repeat. */
export function pathOf(...points: Point[]): Path {
  return points.filter(
    (point, index) => index === 0 || distance(points[index - 1] ?? point, point) > 0,
  );
}

export function lengthOf(path: Path): number {
  return path.reduce((sum, point, index) => sum + distance(path[index - 1] ?? point, point), 0);
}

/** The point at a share of a path's length. */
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

/** `count` points of a Bézier curve, without its start. Paths with as many points can turn into each other. */
export function curve(given: {
  from: Point;
  controls: readonly [Point, Point];
  to: Point;
  count: number;
}): Path {
  const {
    from,
    controls: [one, two],
    to,
    count,
  } = given;
  return range(1, count + 1).map((step) => {
    const [t, s] = [step / count, 1 - step / count];
    const at = (axis: 'x' | 'y'): number =>
      s * s * s * from[axis] + 3 * s * t * (s * one[axis] + t * two[axis]) + t * t * t * to[axis];
    return { x: Math.round(at('x') * 10) / 10, y: Math.round(at('y') * 10) / 10 };
  });
}

/** From one point sideways to `x`, along it, and sideways to the other. */
export function bracket(from: Point, x: number, to: Point): Path {
  return [from, { x, y: from.y }, { x, y: to.y }, to];
}
