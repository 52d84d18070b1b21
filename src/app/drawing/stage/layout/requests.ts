/** Lays out every request except fetches. Each is one mark that travels on its wire to the receiver, and returns as the response. */
import { sort, sum } from 'd3';
import { endsOf, errorIn, type Flight } from '#core/flight';
import type { Selection } from '#core/model';
import { highlightOfMessage } from '#core/subject';
import { brokerOf } from '#core/view';
import { boxAt, rightOf, type Box, type Point, type Size } from '../../../ui/layout/geometry';
import type { Backdrop } from './backdrop';
import { brokerGate, controllerGate, type Placed } from './checks';
import { valuesText } from './clients';
import { cellBox } from './columns';
import { isAbout, type Emphasis } from './emphasis';
import { centerOf, LINE_HEIGHT, type Tone } from './labels';
import { laneOf } from './regions';
import { describeFlight, isOnSubject, rankOf, selectionOf, toneOf } from './message-words';
import { lengthOf, pointAlong, type Path } from './paths';
import { countShape, requestShapesOf, type RequestShape } from './request-shapes';
import { isBounced, nearestTo, restOn, routeOf, type Rest, type Route } from './routes';
import type { Tweened } from './tween';

export interface RequestMark
  extends RequestShape, Point, Tweened<Point & { scale: number; reach: number }> {
  readonly key: string;
  /**
   * The path that the request travels, and its position on it from 0 to 1. The cluster view omits both, and moves requests
   * straight.
   */
  readonly line?: Path;
  readonly reach?: number;
  /** 1 if the request is hidden, because another request at the same position shows a count for both. Otherwise 0. */
  readonly counted: number;
  readonly state: Flight['state'];
  readonly tone: Tone;
  readonly scale: number;
  readonly angle: number;
  readonly selection: Selection | null;
  readonly description: string;
}

interface Resting extends Rest {
  readonly flight: Flight;
  readonly route: Route;
  readonly shape: RequestShape;
  /** The request whose count includes this one, if this one found no free position. */
  readonly host?: Resting;
}

/** How much higher the right corner of a rejected request is than the left, because it is drawn tilted. */
const TILT = 8;
/** How far inside a broker's row a request starts its path. */
const DEPTH = 60;

/** The requests to draw, the most important first. Of the held requests of one kind on one link, only the first is drawn. */
export function chosenRequests(flights: readonly Flight[], emphasis: Emphasis): readonly Flight[] {
  const piles = new Set<string>();
  return sort(flights, (flight) => rankOf(flight, emphasis)).filter(({ message, state }) => {
    if (message.id === emphasis.selected) return true;
    const isOfController = message.from === 'controller' || message.to === 'controller';
    if (emphasis.isOutcome && isOfController && !isAbout(emphasis, highlightOfMessage(message)))
      return false;
    if (state !== 'held') return true;
    const isAside =
      highlightOfMessage(message) === 'heartbeats' ||
      (message.kind === 'Metadata' && !isAbout(emphasis, 'metadata', 'controller'));
    if (isAside && emphasis.use === 'lesson' && !emphasis.isComplete) return false;
    return piles.size < piles.add(`${message.kind} ${message.from} ${message.to}`).size;
  });
}

function isTilted(flight: Flight, { layout }: Backdrop): boolean {
  return isBounced(flight) && errorIn(flight.message) !== null && !layout.stacked;
}

/**
 * The whole path of a request: its route, extended into the row and the card. Produced records end in their slot of the log, and
 * their acknowledgement in their row of the producer's card.
 */
function wayOf({ message }: Flight, { line }: Route, backdrop: Backdrop): Path {
  const { view, layout, columns, cards } = backdrop;
  const { kind, summary, handling, records } = message;
  const { requester, receiver } = endsOf(message);
  const [start, end] = [pointAlong(line, 0), pointAlong(line, 1)];
  const lane = laneOf(layout, receiver);
  if (requester !== 'client') return [{ ...start, x: start.x - DEPTH }, ...line, end];
  if (lane === undefined) return [start, ...line, end];
  const offset =
    kind === 'Produce'
      ? (brokerOf(view, lane.brokerId)?.log.endOffset ?? null)
      : summary.says === 'appended'
        ? summary.offset
        : (handling?.appendedAt ?? null);
  const values = valuesText(records.map(({ value }) => value));
  const rows = kind === 'ProduceReply' ? cards.find(({ name }) => name === 'producer')?.rows : [];
  const row = rows?.findLast(({ texts }) => `${texts[0]?.text} `.startsWith(`${values} `));
  return [
    row ? { x: rightOf(row.box) - 12, y: row.box.y + LINE_HEIGHT / 2 } : start,
    ...line,
    offset === null ? { ...end, x: end.x + DEPTH / 2 } : centerOf(cellBox(columns, lane, offset)),
  ];
}

export function requestsOf(
  flights: readonly Flight[],
  backdrop: Backdrop & { taken: Box[] },
): readonly Placed<RequestMark>[] {
  const { view, layout, emphasis, taken } = backdrop;
  const lookOn = ({ rooms }: Route) => {
    const widest = Math.max(...rooms.map(({ width }) => width));
    return {
      view,
      emphasis,
      widest,
      size: Math.min(layout.cellSize - 4, layout.isrPadding > 7 ? 38 : 30),
    };
  };
  const all: Resting[] = [];
  for (const flight of flights) {
    const route = routeOf(flight, backdrop);
    if (route === null) continue;
    const shapes = requestShapesOf(flight, lookOn(route));
    const sizeOf = ({ width, height }: Size): Size => ({
      width,
      height: height + (isTilted(flight, backdrop) ? TILT : 0),
    });
    const [resting] = shapes.flatMap((shape): Resting[] => {
      const rest =
        flight.state === 'delivered'
          ? { reach: 1, box: boxAt({ x: 0, y: 0 }, shape) }
          : restOn(route, { flight, size: sizeOf(shape) }, backdrop);
      return rest === null ? [] : [{ ...rest, flight, route, shape }];
    });
    const visible = all.filter((each) => !each.host && each.flight.state !== 'delivered');
    const host = resting ? undefined : nearestTo(route, flight, visible, backdrop);
    if (resting && flight.state !== 'delivered') taken.push(resting.box);
    if (resting) all.push(resting);
    else if (host) all.push({ ...host, flight, route, shape: shapes.at(-1) ?? host.shape, host });
  }

  return all.map((resting) => {
    const guests = all.filter(({ host }) => host === resting);
    const { flight, route, box, shape } = resting;
    const count = sum([resting, ...guests], (each) => each.flight.count ?? 1);
    const isAlike = guests.every((each) => each.flight.message.kind === flight.message.kind);
    // A request that is the subject, checked or selected keeps its shape instead of becoming a count of mixed requests.
    const isOwn =
      isOnSubject(flight, emphasis) ||
      flight.check !== null ||
      flight.message.id === emphasis.selected;
    const fits = (each: Size): boolean =>
      each.width <= box.width + 0.01 && each.height <= box.height + 0.01;
    const alike = isAlike ? requestShapesOf(flight, lookOn(route), count).find(fits) : undefined;
    const tag = { ...countShape(count), height: Math.min(box.height, countShape(count).height) };
    const counting =
      guests.length === 0 ? shape : (alike ?? (isOwn && shape.form !== 'envelope' ? shape : tag));
    return requestAt({ ...resting, shape: counting }, backdrop);
  });
}

function requestAt(resting: Resting, backdrop: Backdrop): Placed<RequestMark> {
  const { flight, route, shape, host } = resting;
  const { key, message, state } = flight;
  const line = wayOf(flight, route, backdrop);
  const isForward = route.ends[0] === message.from;
  const [origin, destination] = [Number(!isForward), Number(isForward)];
  const isDelivered = state === 'delivered';
  const point = isDelivered ? pointAlong(line, destination) : centerOf(resting.box);
  const along = lengthOf(line.slice(0, 2)) + resting.reach * lengthOf(route.line);
  return {
    flight,
    box: boxAt(point, resting.box),
    gate:
      route.ends[1] === 'controller'
        ? controllerGate(backdrop)
        : brokerGate(pointAlong(route.line, 1), backdrop),
    mark: {
      ...shape,
      ...point,
      key,
      line,
      reach: isDelivered ? destination : along / lengthOf(line),
      counted: Number(host !== undefined),
      state,
      tone: toneOf(flight),
      scale: isDelivered && shape.form === 'card' && shape.batch === null ? 0.6 : 1,
      angle: isTilted(flight, backdrop) ? -Math.min(8, (55 * TILT) / shape.width) : 0,
      selection: host ? null : selectionOf(flight),
      description: describeFlight(flight, backdrop.view),
      enters: { ...pointAlong(line, origin), reach: origin, scale: 0.4 },
      holdsWords: true,
    },
  };
}
