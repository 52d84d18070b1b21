import { arc, curveLinearClosed, line, pairs, pathRound } from 'd3';
import { bottomOf, clamp, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';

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

/** The corners of a line that runs only horizontally and vertically. */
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

/** The point at a share of a path's length, and the index of the next corner. */
function placeOn(path: Path, share: number): { point: Point; next: number } {
  let left = share * lengthOf(path);
  let from = path[0] ?? { x: 0, y: 0 };
  for (let next = 1; next < path.length; next += 1) {
    const to = path[next] ?? from;
    const length = distance(from, to);
    if (left < length) {
      const part = left / length;
      return {
        point: { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part },
        next,
      };
    }
    left -= length;
    from = to;
  }
  return { point: from, next: path.length - 1 };
}

/** The beginning of a path, up to a share of its length. */
export function pathUpTo(path: Path, share: number): Path {
  const { point, next } = placeOn(path, share);
  return [...path.slice(0, next), point];
}

export function pointAlong(path: Path, share: number): Point {
  return placeOn(path, share).point;
}

export function boxAround(points: readonly Point[]): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** The room that each stretch of a path takes, with `clearance` on all sides. */
export function corridorOf(path: Path, clearance: number): readonly Box[] {
  return pairs(path, (from, to) => grow(boxAround([from, to]), clearance));
}

/** The parts of a path that lie outside a box. */
function outside(path: Path, box: Box): readonly Path[] {
  const parts: Point[][] = [path.slice(0, 1)];
  const nearest = ({ x, y }: Point): Point => ({
    x: clamp(x, { min: box.x, max: rightOf(box) }),
    y: clamp(y, { min: box.y, max: bottomOf(box) }),
  });
  for (const [from, to] of pairs(path)) {
    const [entry, exit] = [nearest(from), nearest(to)];
    const staysOnLine = from.x === to.x ? entry.x === from.x : entry.y === from.y;
    if (staysOnLine && distance(entry, exit) > 0) {
      parts.at(-1)?.push(entry);
      parts.push([exit]);
    }
    parts.at(-1)?.push(to);
  }
  return parts.map((part) => pathOf(...part)).filter((part) => part.length > 1);
}

/** A path as it is drawn: the line, which can have gaps, and the arrowhead at its end. */
export interface Arrow {
  readonly parts: readonly Path[];
  readonly line: string;
  readonly head: string;
}

const CORNER_RADIUS = 10;
export const HEAD_LENGTH = 11;

/** The line is interrupted where it passes under one of `gaps`. */
export function arrowOf(path: Path, gaps: readonly Box[] = []): Arrow {
  const parts = gaps.reduce((left, gap) => left.flatMap((part) => outside(part, gap)), [path]);
  const drawn = pathRound(1);
  for (const part of parts) {
    part.forEach((corner, index) => {
      const [previous, next] = [part[index - 1], part[index + 1]];
      if (previous === undefined) drawn.moveTo(corner.x, corner.y);
      else if (next === undefined) drawn.lineTo(corner.x, corner.y);
      else {
        const room = Math.min(distance(previous, corner), distance(corner, next)) / 2;
        drawn.arcTo(corner.x, corner.y, next.x, next.y, Math.min(CORNER_RADIUS, room));
      }
    });
  }
  const [tip = { x: 0, y: 0 }, behind = tip] = path.toReversed();
  const angle = Math.atan2(behind.y - tip.y, behind.x - tip.x);
  const barbs = [angle - 0.45, angle + 0.45].map((each) => ({
    x: Math.round(tip.x + HEAD_LENGTH * Math.cos(each)),
    y: Math.round(tip.y + HEAD_LENGTH * Math.sin(each)),
  }));
  return { parts, line: drawn.toString(), head: polygonPath([tip, ...barbs]) };
}
