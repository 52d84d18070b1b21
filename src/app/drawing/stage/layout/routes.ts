/**
 * The wires beside the rows, and the positions on them at which a request rests. The clients' wires to one broker share their last
 * part, so a fault's sign is drawn there.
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
  /** The two nodes that the route connects, in the direction of `line`. */
  readonly ends: readonly [EndPoint, EndPoint];
  readonly line: Path;
  /** The place for the sign of a fault. */
  readonly sign: Point;
  /** The position of `sign` along the line, from 0 to 1. */
  readonly signReach: number;
  /** The boxes that confine a resting request. It stays inside the last box that contains its point, or else inside the first. */
  readonly rooms: readonly [Box, ...Box[]];
  /** The position along the line, from 0 to 1, to which a rejected request bounces back. */
  readonly bounce: number;
}

/** How far below the top of a card its wires meet it. */
const PORT = { client: 24, controller: 48 };
/**
 * Distances from the stage's edge in the stacked layout: of the wires, of a request (for its focus ring), and of the controller's
 * gate.
 */
const MARGIN = { wire: 7, focus: 3.7, gate: 44 };
const GATE_CLEARANCE = 7;
/** How far from the gate the centre of a rejected request comes to rest. `far` is for a long wire without a fault's sign. */
const BOUNCE = { controller: 110, far: 135, client: 80, stacked: 36 };
/** The position of the sign on a wire from a broker (0) to the controller (1). */
const SIGN_SHARE = 0.28;

export function controllerPort(backdrop: Backdrop): Point {
  const { stacked, width } = backdrop.layout;
  const box = cardBox('controller', backdrop);
  return stacked
    ? { x: width - MARGIN.gate, y: box.y - 1 }
    : { x: box.x - 1, y: box.y + Math.min(PORT.controller, box.height / 2) };
}

/**
 * The band of a row into which the consumer's wire leads. It is null on a faulty link, whose wire ends at the producer's fault
 * sign.
 */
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

/** The space for a request at the controller's gate in the stacked layout. */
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
    // Above the gate, requests have less width, because the comparison's place reaches over the wires.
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

/** The route of an operator's request to the controller. An operator has no card, so the route starts at the stage's edge. */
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

/** The route that a message travels; null for a message between two brokers. */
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

/** The preferred position of a request along its route's line, from 0 to 1. */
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
  // The controller sends metadata to all brokers at once, so the updates are drawn on the half where the wires have separated.
  return fromSender(message.kind === 'Metadata' ? 0.5 + progress / 2 : progress);
}

export interface Rest {
  /** The position along the route's line, from 0 to 1. */
  readonly reach: number;
  readonly box: Box;
}

/** Requests that prefer the same position queue on their wire, `step` apart and at most `length` on each side of it. */
const QUEUE = { step: 26, length: 3 };

/** Finds a free position on its route for a request of the given size; null if every position is taken or too small. */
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
    // A request that a fault blocks must not seem to have passed the fault's sign. It can rest above or below the sign instead.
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
/** A point of a wire within this distance of one of the route's `rooms` counts as inside it. */
const ROOM_REACH = 8;

/** The nearest placed request, whose count will include a request that found no free position. */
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
