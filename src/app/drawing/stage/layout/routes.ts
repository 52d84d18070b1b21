/**
 * The wires beside the rows, and the places on them at which a request rests. All clients share the last part of their way to a
 * broker, so that is where a fault has its sign.
 *
 *     [Producer]--.                            .--(x)--.
 *                  >--(x)--[ Broker 1 ]-------'         >--| Controller
 *     [Consumer]--'        [ Broker 2 ]----------------'
 */
import { range, sort } from 'd3';
import { stateOf } from '#engine/playback/route';
import { endsOf, isResponse, type Flight } from '#core/flight';
import type { EndPoint } from '#core/ids';
import type { CardName } from '#worker/protocol/index';
import {
  bottomOf,
  boxAt,
  clamp,
  grow,
  middleOf,
  rightOf,
  type Box,
  type Point,
  type Size,
} from '../../../ui/layout/geometry';
import { cardBox, type Backdrop } from './backdrop';
import { hasFault } from './faults';
import { centerOf, intersects } from './labels';
import { laneOf, type Lane } from './regions';
import { clientOf } from './message-words';
import { lengthOf, pointAlong, rounded, sideways, type Path } from './paths';
import { SIGN_RADIUS, STACK } from './sizes';

export interface Route {
  readonly key: string;
  /** Its line leads from the first of these to the second. */
  readonly ends: readonly [EndPoint, EndPoint];
  readonly line: Path;
  /** The place for the sign of a fault. */
  readonly sign: Point;
  /** How far along the line that is, from 0 to 1. */
  readonly signReach: number;
  /** What rests on the line stays within the last of these that it is in, or else within the first. */
  readonly rooms: readonly [Box, ...Box[]];
  /** How far along the line a rejected request bounces back to. */
  readonly bounce: number;
}

/** How far under the top of a card its wires meet it. */
const PORT = { client: 24, controller: 48 };
/** In the stacked layout: how far from the stage's edge the wires run, a request leaves room for its focus ring, and the controller's gate stands. */
const MARGIN = { wire: 7, focus: 3.7, gate: 44 };
const GATE_CLEARANCE = 7;
/** How far from its gate the middle of a rejected request comes to rest. `far` is for a wide wire without a sign. */
const BOUNCE = { controller: 110, far: 135, client: 80, stacked: 36 };
/** Where the sign stands between a broker and the controller. */
const SIGN_SHARE = 0.28;

export function controllerPort(backdrop: Backdrop): Point {
  const { stacked, width } = backdrop.layout;
  const box = cardBox('controller', backdrop);
  return stacked
    ? { x: width - MARGIN.gate, y: box.y - 1 }
    : { x: box.x - 1, y: box.y + Math.min(PORT.controller, box.height / 2) };
}

/** Whether a consumer's wire leads into the row, to the place of its fetch. A faulty one shares the producer's sign instead. */
export function readerOf(lane: Lane, { view }: Backdrop): Box | null {
  return hasFault(view, ['client', lane.brokerId]) ? null : lane.reader;
}

function span(left: number, right: number, { layout }: Backdrop): Box {
  const top = layout.stacked ? bottomOf(layout.producer) + 2 : 2;
  return { x: left, y: top, width: right - left, height: layout.height - top - 2 };
}

export function clientRoute(client: CardName, lane: Lane, backdrop: Backdrop): Route {
  const { stacked, isrPadding } = backdrop.layout;
  const card = cardBox(client, backdrop);
  const reader = client === 'consumer' ? readerOf(lane, backdrop) : null;
  const port = { x: lane.box.x, y: reader === null ? lane.middleY : middleOf(reader) };
  const edge = port.x - isrPadding - 1;
  const sign = { ...port, x: edge - SIGN_RADIUS + (stacked ? 4 : -2) };
  const start = stacked
    ? { x: card.x + 14, y: bottomOf(card) }
    : { x: rightOf(card), y: card.y + PORT.client };
  const under = start.y + 6;
  const isFaulty = hasFault(backdrop.view, ['client', lane.brokerId]);
  const line = stacked
    ? rounded(
        [
          start,
          { ...start, y: under },
          { x: MARGIN.wire, y: under },
          { ...port, x: MARGIN.wire },
          port,
        ],
        6,
      )
    : [...sideways(start, { ...port, x: isFaulty ? sign.x - SIGN_RADIUS : edge }), port];
  return {
    key: `${client} ${lane.brokerId}`,
    ends: ['client', lane.brokerId],
    line,
    sign,
    signReach: 1 - SIGN_RADIUS / lengthOf(line),
    rooms: [
      stacked
        ? span(MARGIN.focus, edge + 2, backdrop)
        : span(start.x + isrPadding, edge - 1, backdrop),
    ],
    bounce: Math.max(0, 1 - (stacked ? BOUNCE.stacked : BOUNCE.client) / lengthOf(line)),
  };
}

/** The stacked layout's room for a request at the controller's gate. */
function gateRoom({ layout: { comparison, width } }: Backdrop): Box[] {
  if (comparison === null) return [];
  const x = width - STACK.request;
  return [{ ...comparison, x, width: STACK.request - MARGIN.focus, height: comparison.height - 1 }];
}

export function controllerRoute(lane: Lane, backdrop: Backdrop): Route {
  const { stacked, width, isrPadding, comparison } = backdrop.layout;
  const port = { x: rightOf(lane.box), y: lane.middleY };
  const gate = controllerPort(backdrop);
  const edge = port.x + isrPadding + 1;
  const common = {
    key: `controller ${lane.brokerId}`,
    ends: [lane.brokerId, 'controller'],
  } as const;
  if (!stacked) {
    const line = sideways(port, gate);
    const whole = span(edge + 1, gate.x - GATE_CLEARANCE, backdrop);
    // Beside the comparison's place, the room is narrower.
    const upper = comparison && {
      ...whole,
      width: comparison.x - 3 - whole.x,
      height: gate.y - ROOM_REACH - 1 - whole.y,
    };
    const rooms = [whole, ...(upper && bottomOf(comparison) < gate.y ? [upper] : [])] as const;
    const isFree = whole.width > BOUNCE.far && !hasFault(backdrop.view, common.ends);
    return {
      ...common,
      line,
      sign: pointAlong(line, SIGN_SHARE),
      signReach: SIGN_SHARE,
      rooms,
      bounce: Math.max(0, 1 - (isFree ? BOUNCE.far : BOUNCE.controller) / lengthOf(line)),
    };
  }
  const [x, y] = [width - MARGIN.wire, comparison === null ? gate.y - 4 : comparison.y + 12];
  const line = rounded([port, { x, y: port.y }, { x, y }, { ...gate, y }, gate], 6);
  return {
    ...common,
    line,
    sign: { ...port, x: edge + SIGN_RADIUS - 4 },
    signReach: SIGN_RADIUS / lengthOf(line),
    rooms: [span(edge - 2, width - MARGIN.focus, backdrop), ...gateRoom(backdrop)],
    bounce: 1 - BOUNCE.stacked / lengthOf(line),
  };
}

/** An operator has no card, and comes from the edge of the stage. */
export function operatorRoute(backdrop: Backdrop): Route {
  const { stacked, height, cluster, isrPadding, comparison } = backdrop.layout;
  const gate = controllerPort(backdrop);
  const left = rightOf(cluster) + isrPadding + 2;
  const start = stacked
    ? { x: 0, y: comparison === null ? gate.y - 4 : middleOf(comparison) }
    : { x: (left + gate.x) / 2, y: height };
  const line = rounded(
    [start, stacked ? { ...gate, y: start.y } : { ...gate, x: start.x }, gate],
    24,
  );
  const signReach = stacked ? 0.9 : 0.2;
  return {
    key: 'operator',
    ends: ['client', 'controller'],
    line,
    sign: pointAlong(line, signReach),
    signReach,
    rooms: [
      stacked
        ? (comparison ?? span(0, 0, backdrop))
        : span(left, gate.x - GATE_CLEARANCE, backdrop),
    ],
    bounce: 0.5,
  };
}

/** Null for a message between two brokers. */
export function routeOf({ message }: Flight, backdrop: Backdrop): Route | null {
  const { from, to } = message;
  const [lane, other] = [from, to].flatMap((end) => laneOf(backdrop.layout, end) ?? []);
  if (lane === undefined) return operatorRoute(backdrop);
  if (other !== undefined) return null;
  return from === 'controller' || to === 'controller'
    ? controllerRoute(lane, backdrop)
    : clientRoute(clientOf(message, backdrop.view), lane, backdrop);
}

export function isBounced({ check, state }: Flight): boolean {
  return typeof check?.error === 'string' && !['checking', 'checked', 'lost'].includes(state);
}

/** Where on its route's line a request would like to rest, from 0 to 1. */
function shareOf(flight: Flight, route: Route, { view }: Backdrop): number {
  const { message, state, progress, check } = flight;
  const fromSender = (share: number): number =>
    message.from === route.ends[0] ? share : 1 - share;
  if (isBounced(flight)) return route.bounce;
  if (check !== null && !isResponse(message)) return 1;
  if (state === 'waiting') return endsOf(message).receiver === route.ends[1] ? 1 : 0;
  if (state === 'held' || state === 'lost') {
    if (hasFault(view, route.ends)) return fromSender(0);
    return fromSender(stateOf(view, message.to) === 'paused' ? 1 : progress);
  }
  // The controller sends its metadata to all brokers at once, so that is shown where their wires have parted.
  return fromSender(message.kind === 'Metadata' ? 0.5 + progress / 2 : progress);
}

export interface Rest {
  /** From 0 to 1 along its route's line. */
  readonly reach: number;
  readonly box: Box;
}

/** Requests that want one stop queue on their wire, this far apart and at most this many on each side. */
const QUEUE = { step: 26, length: 3 };

/** Where a request of some size rests on its route; null if its stops are taken, or too small for it. */
export function restOn(
  route: Route,
  { flight, size }: { flight: Flight; size: Size },
  backdrop: Backdrop & { readonly taken: readonly Box[] },
): Rest | null {
  const { line, rooms, sign, signReach } = route;
  const wanted = shareOf(flight, route, backdrop);
  const isStopped = hasFault(backdrop.view, route.ends);
  const stops = sort(range(-QUEUE.length, (isBounced(flight) ? 1 : QUEUE.length) + 1), Math.abs)
    .map((place) => wanted + (place * QUEUE.step) / lengthOf(line))
    // What a fault holds up must not seem to have passed its sign. It stands above or below that instead.
    .filter(
      (reach) =>
        reach >= 0 && reach <= 1 && (!isStopped || reach < signReach === wanted < signReach),
    )
    .map((reach) => ({ reach, point: pointAlong(line, reach) }));
  const besideSign = [-1, 1].map((side) => ({
    reach: wanted,
    point: { x: sign.x, y: sign.y + side * (size.height / 2 + SIGN_RADIUS + 7) },
  }));
  for (const { reach, point } of [...stops, ...(isStopped ? besideSign : [])]) {
    const room =
      rooms.findLast((each) => intersects(grow(each, ROOM_REACH), boxAt(point, SPOT))) ?? rooms[0];
    if (size.width > room.width || size.height > room.height) continue;
    const { x, y, width, height } = boxAt(point, size);
    const box = {
      x: clamp(x, { min: room.x, max: rightOf(room) - width }),
      y: clamp(y, { min: room.y, max: bottomOf(room) - height }),
      width,
      height,
    };
    if (
      !backdrop.taken.some((other) =>
        intersects(grow(box, flight.message.kind === 'Metadata' ? 6 : 1), other),
      )
    )
      return { reach, box };
  }
  return null;
}

const SPOT = { width: 0.1, height: 0.1 };
/** A point of a wire this near to a room counts as in it. */
const ROOM_REACH = 8;

/** Of the things that rest already, the one on which a request without a place is counted. */
export function nearestTo<Each extends Rest>(
  route: Route,
  flight: Flight,
  placed: readonly Each[],
  backdrop: Backdrop,
): Each | undefined {
  const { x, y } = pointAlong(route.line, shareOf(flight, route, backdrop));
  const distanceOf = ({ box }: Each): number =>
    Math.hypot(centerOf(box).x - x, centerOf(box).y - y);
  return placed
    .filter(({ box }) => route.rooms.some((room) => intersects(room, box)))
    .toSorted((one, other) => distanceOf(one) - distanceOf(other))[0];
}
