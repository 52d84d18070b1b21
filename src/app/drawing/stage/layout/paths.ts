import { curveLinearClosed, line } from 'd3';
import type { Point } from '../../../ui/layout/geometry';

const through = () =>
  line<Point>(
    ({ x }) => x,
    ({ y }) => y,
  );
const open = through();
const closed = through().curve(curveLinearClosed);

/** The SVG path of straight lines through some points. */
export function linePath(points: readonly Point[]): string {
  return open(points) ?? '';
}

/** The same path, closed. */
export function polygonPath(corners: readonly Point[]): string {
  return closed(corners) ?? '';
}
