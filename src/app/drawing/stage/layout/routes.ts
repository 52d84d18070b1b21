/**
 * The paths along which messages travel. Each kind of traffic has a margin that never holds text, and a path that
 * enters the rows is taken only if it is free.
 *
 *   [Producer] ──▶ [ Broker 1  a b _ ◀──╮       ] ◀──┬── [Controller]
 *                  [ Broker 2  a _      │       ] ◀──┤
 *                  [ Broker 3  a _ ─────╯  note ] ◀──╯
 *       client gutter                 trunk        controller's lane
 */
import type { EndPoint } from '../../../../core/ids';
import { bottomOf, clamp, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import type { Columns } from './columns';
import { intersects } from './labels';
import { laneOf, type Lane, type StageLayout } from './layout';
import { corridorOf, pathOf, type Path } from './paths';
import { isFree } from './spots';

export interface Trip {
  readonly from: EndPoint;
  readonly to: EndPoint;
  /** The card at the client's end. */
  readonly client: 'producer' | 'consumer';
  /** 0 for a path of its own. Where a request and its response are both drawn, one is 1 and the other -1. */
  readonly side: -1 | 0 | 1;
  /** One of several with the same content, which share their path as far as they can. */
  readonly isShared: boolean;
  /** Records need a wider path than an arrow does. */
  readonly hasRecords?: boolean;
  /** The path to take if it is free. */
  readonly preferred?: Path | undefined;
}

/** What a path has to find its way through. */
export interface Ground {
  readonly layout: StageLayout;
  readonly columns: Columns;
  /** Where each lane's log ends, by the lane's index. */
  readonly logEnds: readonly number[];
  readonly cards: Readonly<Record<'producer' | 'consumer' | 'controller', Box>>;
  /** Everything that holds text. */
  readonly obstacles: readonly Box[];
  /** The same without the empty slots, and with the edges of the stage. */
  readonly solids: readonly Box[];
}

/** The room between a path and any text. */
const CLEARANCE = 4;
const RECORD_CLEARANCE = 10;
/** The distances of a trunk from the longest log, the best first. The first leaves room for a record on it. */
const TRUNK_DISTANCES = [76, 104, 52, 30, 16];
/** A path this long has room for its label. */
const LABELLED_LENGTH = 230;

/** The first free path of a trip. It avoids the trunks of `others` if it can. */
export function routeOf(trip: Trip, ground: Ground, others: readonly Path[] = []): Path {
  const isClear = (path: Path): boolean =>
    corridorOf(path, CLEARANCE - 2).every((box) => isFree(box, ground.obstacles));
  if (trip.preferred !== undefined && isClear(trip.preferred)) return trip.preferred;
  const candidates = candidatesOf(trip, ground);
  const cards = Object.values(ground.cards);
  const texts = ground.solids.filter((box) => !cards.includes(box));
  const isWide = (path: Path): boolean =>
    corridorOf(path, RECORD_CLEARANCE).every((box) => isFree(box, texts));
  const all =
    trip.hasRecords === true
      ? candidates.filter((path) => path === candidates.at(-1) || isWide(path))
      : candidates;
  const trunks = others.flatMap(trunksOf);
  const isApart = (path: Path): boolean =>
    trunksOf(path).every((one) => !trunks.some((other) => intersects(one, other)));
  return (
    all.find((path) => isClear(path) && isApart(path)) ?? all.find(isClear) ?? all.at(-1) ?? []
  );
}

function trunksOf(path: Path): readonly Box[] {
  return corridorOf(path, CLEARANCE).filter(({ width, height }) => height > width);
}

/** The possible paths, the best first. The last stays in the margins. */
function candidatesOf(trip: Trip, ground: Ground): readonly Path[] {
  const { layout } = ground;
  const [from, to] = [laneOf(layout, trip.from), laneOf(layout, trip.to)];
  const lane = from ?? to;
  const paths =
    from !== undefined && to !== undefined
      ? betweenLogs([from, to], trip, ground)
      : lane === undefined
        ? fromOperator(ground)
        : trip.from === 'client' || trip.to === 'client'
          ? toClient(lane, trip, ground)
          : toController(lane, trip, ground);
  const isReversed = lane === undefined ? trip.from === 'controller' : from === undefined;
  return isReversed ? paths.map((path) => path.toReversed()) : paths;
}

/** The height at which paths enter and leave a lane. */
function portOf({ cellY }: Lane, { cellSize }: StageLayout, side: number): number {
  return cellY + cellSize / 2 + side * Math.min(13, cellSize / 4);
}

/** The height on a card's edge that is nearest to `y`. A path does not bend for a small difference. */
function portOn(card: Box, y: number): number {
  const inset = Math.min(24, card.height / 2);
  const nearest = clamp(y, { min: card.y + inset, max: bottomOf(card) - inset });
  return Math.abs(nearest - y) < 10 ? y : nearest;
}

/** The x of the line that runs along the right edge of the lanes. */
export function marginX({ cluster, stacked }: StageLayout): number {
  return rightOf(cluster) + (stacked ? 15 : 22);
}

/** A path that goes right, then up or down, and then left or right again. */
export function bracket(from: Point, x: number, to: Point): Path {
  return from.y === to.y ? pathOf(from, to) : pathOf(from, { x, y: from.y }, { x, y: to.y }, to);
}

/** Where a trunk may run past some lanes, inside them first. */
function trunksPast(lanes: readonly Lane[], side: number, ground: Ground): readonly number[] {
  const { layout, logEnds } = ground;
  const start = Math.max(...lanes.map(({ index }) => logEnds[index] ?? 0));
  const spread = side === 0 ? 0 : 14 * side;
  return [
    ...TRUNK_DISTANCES.filter((by) => by - Math.abs(spread) >= 16)
      .map((by) => start + by)
      .filter((x) => x + Math.abs(spread) < rightOf(layout.cluster) - 8)
      .map((x) => x + spread),
    marginX(layout) + 5 * side,
  ];
}

function betweenLogs(ends: readonly [Lane, Lane], trip: Trip, ground: Ground): readonly Path[] {
  const { layout, logEnds } = ground;
  const [from, to] = ends;
  const [upper, lower] = from.index < to.index ? [from, to] : [to, from];
  // A response takes the outer path, where its longer label has room.
  const side = -trip.side;
  // The outer path of two leaves the upper lane higher, and the lower lane lower, so that they do not cross.
  const at = (lane: Lane, x = (logEnds[lane.index] ?? 0) + 6): Point => ({
    x,
    y: portOf(lane, layout, lane === upper ? -side : side),
  });
  const passed = trip.isShared ? layout.lanes : layout.lanes.slice(upper.index, lower.index + 1);
  const edge = rightOf(layout.cluster) + 1;
  return [
    // A trunk past all logs stays where it is as other messages come and go.
    ...[
      ...trunksPast(layout.lanes, side, ground).slice(0, -1),
      ...trunksPast(passed, side, ground),
    ].map((x) => bracket(at(from), x, at(to))),
    bracket(at(from, edge), marginX(layout) + 5 * side, at(to, edge)),
  ];
}

function toClient(lane: Lane, { client, side }: Trip, ground: Ground): readonly Path[] {
  const { layout, logEnds } = ground;
  const card = ground.cards[client];
  if (!layout.stacked) {
    const y = portOf(lane, layout, -side);
    const middle = portOf(lane, layout, 0);
    const cardY = portOn(card, middle) + y - middle;
    const trunk = (rightOf(card) + lane.box.x - 11) / 2 + (y > cardY ? 6 : -6) * side;
    return [
      bracket({ x: lane.box.x - (layout.head === 'badge' ? 2 : 10), y }, trunk, {
        x: rightOf(card) + 4,
        y: cardY,
      }),
    ];
  }
  // The cards are above the lanes, so a path comes down at the right of the logs.
  const y = portOf(lane, layout, side);
  const top = bottomOf(card) + 4;
  const up = (start: number, x: number): Path => {
    // Without cards, it leaves the stage at the top.
    const cardX = !layout.hasCards
      ? x
      : clamp(x, { min: card.x + 24 + 8 * side, max: rightOf(card) - 24 + 8 * side });
    const run = top + 8 - 2 * side;
    const last =
      cardX === x
        ? []
        : [
            { x, y: run },
            { x: cardX, y: run },
          ];
    return pathOf({ x: start, y }, { x, y }, ...last, { x: cardX, y: top });
  };
  return [
    ...trunksPast(layout.lanes.slice(0, lane.index + 1), side, ground).map((x) =>
      up((logEnds[lane.index] ?? 0) + 6, x),
    ),
    up(rightOf(lane.box) + 1, marginX(layout) + 5 * side),
  ];
}

function toController(lane: Lane, { side, isShared }: Trip, ground: Ground): readonly Path[] {
  const { layout, logEnds, cards } = ground;
  const card = cards.controller;
  const edge = rightOf(lane.box) + 1;
  const y = portOf(lane, layout, -side);
  const first = portOf(layout.lanes[0] ?? lane, layout, 0);
  const cardY = portOn(card, first) + y - portOf(lane, layout, 0);
  const from = (x: number): Path => {
    if (!layout.stacked)
      return bracket({ x, y }, (edge + card.x) / 2 + 4 - 7 * side, { x: card.x - 4, y: cardY });
    const trunk = marginX(layout) + 5 * side;
    return pathOf({ x, y }, { x: trunk, y }, { x: trunk, y: card.y - 4 });
  };
  const wanted = (layout.stacked ? layout.width : card.x) - LABELLED_LENGTH;
  const inside = Math.max(wanted, (logEnds[lane.index] ?? 0) + 30);
  return isShared || inside > edge ? [from(edge)] : [from(inside), from(edge)];
}

/** An operator has no card, so its requests come out of the free room next to the controller. */
function fromOperator({ layout, cards: { controller: card } }: Ground): readonly Path[] {
  const x = layout.stacked ? marginX(layout) : card.x + card.width / 2;
  if (layout.stacked) return [pathOf({ x, y: card.y - 70 }, { x, y: card.y - 4 })];
  const below = Math.min(layout.height - 4, bottomOf(card) + 110);
  const y = card.y + 14;
  return [
    ...(below > bottomOf(card) + 50 ? [pathOf({ x, y: below }, { x, y: bottomOf(card) + 4 })] : []),
    pathOf({ x: rightOf(layout.cluster) + 16, y }, { x: card.x - 4, y }),
  ];
}
