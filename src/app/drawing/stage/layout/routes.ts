/** The paths along which messages travel. */
import { pathRound } from 'd3';
import type { EndPoint, Offset } from '../../../../core/ids';
import {
  bottomOf,
  clamp,
  middleOf,
  rightOf,
  type Box,
  type Point,
} from '../../../ui/layout/geometry';
import { boundaryX, cellBox, type Columns } from './columns';
import { centerOf } from './labels';
import { laneOf, type Lane, type StageLayout } from './layout';
import { polygonPath } from './paths';

/** A cubic Bézier curve. */
export type Curve = readonly [Point, Point, Point, Point];

/** A curve as SVG paths: the line, and the arrowhead at its end. */
export interface Arrow {
  readonly line: string;
  readonly head: string;
}

export function pointOn([a, b, c, d]: Curve, t: number): Point {
  const s = 1 - t;
  const at = (axis: 'x' | 'y'): number =>
    s ** 3 * a[axis] + 3 * s * s * t * b[axis] + 3 * s * t * t * c[axis] + t ** 3 * d[axis];
  return { x: at('x'), y: at('y') };
}

export function reversed([a, b, c, d]: Curve): Curve {
  return [d, c, b, a];
}

export function arrowOf(curve: Curve): Arrow {
  const [start, first, second, tip] = curve;
  const line = pathRound(1);
  line.moveTo(start.x, start.y);
  line.bezierCurveTo(first.x, first.y, second.x, second.y, tip.x, tip.y);
  const behind = pointOn(curve, 0.92);
  const angle = Math.atan2(behind.y - tip.y, behind.x - tip.x);
  const barbs = [angle - 0.45, angle + 0.45].map((each) => ({
    x: tip.x + 13 * Math.cos(each),
    y: tip.y + 13 * Math.sin(each),
  }));
  return { line: line.toString(), head: polygonPath([tip, ...barbs]) };
}

/** An S-shaped curve that leaves and arrives along one axis. */
export function sCurve(from: Point, to: Point, axis: 'x' | 'y'): Curve {
  const third = (to[axis] - from[axis]) / 3;
  return [from, { ...from, [axis]: from[axis] + third }, { ...to, [axis]: to[axis] - third }, to];
}

export interface Trip {
  readonly from: EndPoint;
  readonly to: EndPoint;
  /** The offset that the message is about. */
  readonly offset: Offset;
  /** The card at the client's end. */
  readonly client: 'producer' | 'consumer';
  /** A fetch response starts at the follower's pin. */
  readonly fromPin?: boolean;
}

export function routeOf(trip: Trip, layout: StageLayout, columns: Columns): Curve {
  const from = laneOf(layout, trip.from);
  const to = laneOf(layout, trip.to);
  if (from !== undefined && to !== undefined)
    return betweenLogs({ from, to, trip, layout, columns });
  const lane = from ?? to;
  if (lane === undefined) {
    const curve = toControllerCard(layout);
    return trip.from === 'client' ? curve : reversed(curve);
  }
  const curve =
    trip.from === 'client' || trip.to === 'client'
      ? toClient(cellBox(columns, lane, trip.offset), trip, layout)
      : toController(lane, layout);
  return from === undefined ? reversed(curve) : curve;
}

/** Straight down the column between neighbours that are far enough apart, otherwise in a bow. */
function betweenLogs(given: {
  from: Lane;
  to: Lane;
  trip: Trip;
  layout: StageLayout;
  columns: Columns;
}): Curve {
  const { from, to, trip, layout, columns } = given;
  const source = cellBox(columns, from, trip.offset);
  const target = cellBox(columns, to, trip.offset);
  const isDownwards = to.index > from.index;
  const distance = Math.abs(to.index - from.index);
  const pin =
    trip.fromPin === true
      ? { x: boundaryX(columns, trip.offset), y: bottomOf(source) + 2.6 * layout.pinRadius }
      : null;
  const space = Math.abs(target.y - source.y) - source.height;
  if (distance === 1 && (pin === null ? space >= 84 : isDownwards && space >= 106)) {
    const { x } = centerOf(source);
    return sCurve(
      pin ?? { x, y: isDownwards ? bottomOf(source) : source.y },
      { x, y: isDownwards ? target.y - 3 : bottomOf(target) + 5 },
      'y',
    );
  }
  // Bows to farther lanes are wider, so that messages which travel together stay apart.
  const wanted = distance === 1 ? 84 : 120 + 45 * distance;
  const roomRight = (layout.width - 30 - rightOf(source)) / 0.75;
  const side = roomRight >= 110 ? 1 : -1;
  const bulge = side * Math.min(wanted, side > 0 ? roomRight : source.x);
  const edge = (box: Box): Point => ({
    x: side > 0 ? rightOf(box) + 4 : box.x - 4,
    y: middleOf(box),
  });
  const start = pin ?? edge(source);
  const end = edge(target);
  const lead = (end.y - start.y) * 0.15;
  return [
    start,
    { x: end.x + bulge, y: start.y + lead },
    { x: end.x + bulge, y: end.y - lead },
    end,
  ];
}

/** From a cell to a client's card: a produce request passes over the log, and everything else under it. */
function toClient(cell: Box, { client, from }: Trip, layout: StageLayout): Curve {
  const card = layout[client];
  const { x } = centerOf(cell);
  if (layout.stacked)
    return sCurve({ x, y: cell.y - 3 }, { x: centerOf(card).x, y: bottomOf(card) + 2 }, 'y');
  const isAbove = client === 'producer' && from === 'client';
  const start = { x, y: isAbove ? cell.y - 3 : bottomOf(cell) + 3 };
  const y = isAbove ? Math.max(6, start.y - 70) : Math.min(layout.height + 10, start.y + 80);
  const end = edgeOf(card, y + (isAbove ? 40 : -40));
  return [start, { x: x - 30, y }, { x: end.x + 50, y }, end];
}

/** The point on a card's right edge that is nearest to a height. */
export function edgeOf(card: Box, y: number): Point {
  return { x: rightOf(card) + 3, y: clamp(y, { min: card.y + 24, max: bottomOf(card) - 24 }) };
}

function toController({ box }: Lane, { controller, stacked, width }: StageLayout): Curve {
  const card = controller ?? { x: width, y: box.y, width: 0, height: 0 };
  if (stacked) {
    const x = rightOf(box) - 60;
    return sCurve({ x, y: middleOf(box) }, { x, y: card.y - 3 }, 'y');
  }
  // Along the top of the lane, a message covers neither records nor notes.
  const start = { x: card.x - 280, y: box.y + 8 };
  return sCurve(
    start,
    { x: card.x - 3, y: clamp(start.y, { min: card.y + 20, max: card.y + 110 }) },
    'x',
  );
}

/** An operator has no card, so its requests come in from the side. */
function toControllerCard({ controller, stacked, width }: StageLayout): Curve {
  const { x, y } = controller ?? { x: width, y: 0 };
  return stacked
    ? sCurve({ x: x + 20, y: y - 70 }, { x: x + 150, y: y - 3 }, 'y')
    : sCurve({ x: x - 260, y: y + 10 }, { x: x - 3, y: y + 22 }, 'x');
}
