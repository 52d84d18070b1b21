/**
 * Lays out the fetches. A fetch is drawn as an open box on a line to its requester. It leaves empty, waits under the requested
 * offset of the leader's log, and returns with a copy of the records. A consumer's fetch waits at the high watermark.
 */
import { groups, sort, sum } from 'd3';
import { isOnSlowLink, stateOf } from '#engine/playback/route';
import { endsOf, errorIn, isResponse, type Flight } from '#core/flight';
import type { Offset } from '#core/ids';
import type { Selection } from '#core/model';
import { brokerOf } from '#core/view';
import {
  boxAt,
  clamp,
  rightOf,
  type Box,
  type Point,
  type Size,
} from '../../../ui/layout/geometry';
import { cardBox, type Backdrop } from './backdrop';
import { batchOf, type Batch } from './batch';
import { brokerGate, type Gate, type Placed } from './checks';
import { boundaryX, cellBox } from './columns';
import { hasFault, isBlocked } from './faults';
import { fetchOffset, fetchSize, type FetchWire } from './fetch-wires';
import { centerOf, epochText, type Text, type Tone } from './labels';
import { laneOf } from './regions';
import { describeFlight, isOnSubject, rankOf, selectionOf, toneOf } from './message-words';
import { lengthOf, pointAlong, type Path } from './paths';
import { isDown } from './replicas';
import { isBounced, readerOf, restOn, routeOf } from './routes';
import type { Tweened } from './tween';

export interface FetchMark extends Point, Size, Tweened<Point & { reach: number }> {
  readonly key: string;
  readonly line: Path;
  /** The position of the fetch on its line, from 0 at the requester to 1 at the broker. */
  readonly reach: number;
  /** 1 if the fetch is hidden, usually because another fetch at the same position shows a count for both. Otherwise 0. */
  readonly counted: number;
  readonly state: Flight['state'];
  readonly tone: Tone;
  /** Whether a rejected fetch gets a cross on its corner, because its leader epoch fills the inside. */
  readonly isRejected: boolean;
  readonly isConsumers: boolean;
  /** Whether the line from the requester to the fetch is drawn. It is not drawn across a network fault. */
  readonly isTied: boolean;
  /** The records and the texts are positioned relative to the centre of the fetch. */
  readonly batch: Batch | null;
  readonly texts: readonly Text[];
  /** The high watermark to show inside a response that carries no records; otherwise null. */
  readonly highWatermark: Offset | null;
  readonly selection: Selection | null;
  readonly description: string;
}

interface Resting extends ReturnType<typeof fetchSize> {
  readonly flight: Flight;
  readonly line: Path;
  readonly reach: number;
  readonly point: Point;
  readonly gate: Gate | null;
  readonly isHidden?: boolean;
  /** A fault lies between the fetch and its follower. */
  readonly isBeyondFault?: boolean;
}

const WIRE_CLEARANCE = 8;

/** Whether a fetch is drawn at the broker's end of its wire. In a keyframe, a fetch is always at one of the two ends. */
function isAtBroker(flight: Flight, { view }: Backdrop): boolean {
  const { message, state, progress } = flight;
  if (state === 'waiting' || state === 'checking' || state === 'checked') return true;
  if (state === 'delivered') return !isResponse(message);
  if (state === 'failed' || isBounced(flight)) return false;
  const isFaulty = hasFault(view, [message.from, message.to]);
  if (state === 'moving')
    return isResponse(message) || (progress === 1 && !isOnSlowLink(message, view));
  const hasArrived = state === 'held' && !isFaulty && stateOf(view, message.to) === 'paused';
  return isResponse(message) !== hasArrived;
}

function followerRest(flight: Flight, wire: FetchWire, backdrop: Backdrop): Resting | [] {
  const { line, stop, beyond, end } = wire;
  const follower = brokerOf(backdrop.view, wire.follower);
  const { state, message, progress } = flight;
  // Once its follower is down, a fetch is drawn only while it is a request that is still in flight.
  if (follower && isDown(follower) && (state === 'waiting' || isResponse(message))) return [];
  const [home = { x: 0, y: 0 }] = line;
  const isHome = state === 'delivered' && isResponse(message);
  const isHeldUp =
    isResponse(message) && (state === 'held' || (state === 'moving' && progress > 0));
  const atBroker = (isHeldUp ? beyond : null) ?? end ?? stop;
  // A fetch that a fault blocks must not seem to have reached the broker, even if its follower's row has no space for it.
  const isKept = isBlocked(backdrop.view, [wire.follower, wire.broker]);
  const atFollower = stop ?? (isKept ? home : end);
  const point = isHome ? home : isAtBroker(flight, backdrop) ? atBroker : atFollower;
  if (point === null) return [];
  const size = fetchSize(backdrop);
  return {
    ...size,
    flight,
    line,
    point,
    isHidden: !isHome && point === home && stop === null,
    isBeyondFault: isKept && point !== home && point !== stop,
    reach: point === end ? 1 : (point.x - home.x) / lengthOf(line),
    gate: end && {
      x: end.x,
      y: end.y - size.height / 2 - 3,
      size: size.width - 2,
      isUpright: false,
    },
  };
}

function consumerRest(flight: Flight, backdrop: Backdrop & { taken: Box[] }): Resting | [] {
  const { layout, columns, taken } = backdrop;
  const route = routeOf(flight, backdrop);
  const lane = laneOf(layout, endsOf(flight.message).receiver);
  if (route === null || lane === undefined) return [];
  const height = layout.rows.reader - 4;
  const port = pointAlong(route.line, 1);
  const isInside = readerOf(lane, backdrop) !== null;
  const isInRow = isInside && flight.check === null && isAtBroker(flight, backdrop);
  // In the stacked layout, a fetch outside the row must fit the stage's narrow margin.
  const size =
    layout.stacked && !isInRow
      ? { width: 22, height: 20, beside: 0 }
      : { width: height + 4, height, beside: 0 };
  // The fetch waits under the high watermark's line, shifted left if it would touch the followers' wires in the next column.
  const aside = Math.max(0, (size.width - columns.pitch) / 2 + WIRE_CLEARANCE);
  const x = boundaryX(columns, fetchOffset(flight, backdrop)) - aside;
  const line = [...route.line, isInside ? { ...port, x } : port];
  const common = { ...size, flight, line, gate: brokerGate(port, backdrop) };
  if (flight.state === 'delivered') return { ...common, reach: 0, point: pointAlong(line, 0) };
  if (isInRow) return { ...common, reach: 1, point: pointAlong(line, 1) };
  // Without a place in the row, a waiting fetch would only block the producer's wire, so it is hidden unless it is the subject.
  if (flight.state === 'waiting' && !isOnSubject(flight, backdrop.emphasis))
    return { ...common, reach: 1, point: port, isHidden: true };
  const rest = restOn(route, { flight, size }, backdrop);
  if (rest === null) {
    // Without space on its wire, the fetch is drawn beside the title of the consumer's card.
    const card = cardBox('consumer', backdrop);
    return {
      ...common,
      reach: 0,
      point: { x: rightOf(card) - size.width / 2 - 6, y: card.y + size.height / 2 + 2 },
    };
  }
  taken.push(rest.box);
  const reach = (rest.reach * lengthOf(route.line)) / lengthOf(line);
  return { ...common, reach, point: centerOf(rest.box) };
}

/** Lays out the followers' and the consumers' fetches. Fetches at the same position are drawn as one mark with a count. */
export function fetchesOf(
  wires: readonly FetchWire[],
  ofConsumers: readonly Flight[],
  backdrop: Backdrop & { taken: Box[] },
): readonly Placed<FetchMark>[] {
  const all = [
    ...wires.flatMap((wire) => wire.flights.flatMap((each) => followerRest(each, wire, backdrop))),
    ...ofConsumers.flatMap((flight) => consumerRest(flight, backdrop)),
  ];
  // A follower's gate lies above its fetch's place at the leader. A rejection lowers the gate, unless another fetch waits there.
  const lowered = all.map((each) => {
    const { flight, gate, line } = each;
    const end = pointAlong(line, 1);
    const isFree = !all.some(({ point }) => point.x === end.x && point.y === end.y);
    return gate?.isUpright === false && isBounced(flight) && isFree
      ? { ...each, gate: { ...gate, y: end.y } }
      : each;
  });
  const ranked = sort(lowered, ({ flight }) => rankOf(flight, backdrop.emphasis));
  const placed = groups(ranked, ({ point }) => `${point.x} ${point.y}`).flatMap(([, sharing]) => {
    const count = sum(sharing, ({ flight }) => flight.count ?? 1);
    return sharing.map((each, place) =>
      fetchAt(each, place === 0 && !each.isHidden ? count : 0, backdrop),
    );
  });
  return sort(placed, ({ mark }) => mark.key);
}

/** The mark of one fetch. `count` is how many fetches the mark represents; 0 hides it. */
function fetchAt(resting: Resting, count: number, backdrop: Backdrop): Placed<FetchMark> {
  const { view, layout, columns, emphasis } = backdrop;
  const { flight, line, reach, point, width, height, beside, gate } = resting;
  const { key, message, state } = flight;
  const { summary } = message;
  const { requester, receiver } = endsOf(message);
  const offset = fetchOffset(flight, backdrop);
  const size = clamp(height - 7, { min: 17, max: 25 });
  const batch =
    state === 'waiting'
      ? null
      : batchOf(message, { size, emphasis, widest: width - (beside > 0 ? 7 : 3) }, count);
  const isRequest = state === 'waiting' || !isResponse(message);
  const error = errorIn(message);
  const carried =
    emphasis.coloursEpochs && (isRequest || error !== null) ? message.requestLeaderEpoch : null;
  const isAgreed =
    carried === view.partition.leaderEpoch &&
    view.brokers.some(
      (each) => each.brokerId === receiver && each.believes?.leaderEpoch === carried,
    );
  // An up-to-date leader epoch is shown only in a lesson, and only beside a large fetch. Inside a small fetch it looks like a
  // record.
  const epoch =
    (beside === 0 || emphasis.use === 'free play') && isAgreed ? null : (carried ?? null);
  const tone = state === 'waiting' ? 'ink2' : toneOf(flight);
  const own = error !== null ? '✗' : isRequest ? '?' : summary.says === 'diverging' ? '≠' : null;
  const sign = count > 1 && batch === null ? `×${count}` : own;
  const texts: Text[] = [];
  if (sign !== null && (epoch === null || beside > 0)) {
    const look = { tone, bold: true, size: count > 1 ? 14 : Math.max(14, height * 0.58) };
    texts.push({ ...look, key: sign, text: sign, anchor: 'middle', x: 0, y: 0 });
  }
  if (epoch !== null)
    texts.push(epochText(epoch, beside > 0 ? { x: width / 2 + 5, y: -5 } : { x: 0, y: -1 }));
  const showsWatermark = view.capabilities.network && !emphasis.withheld.includes('highWatermark');
  const isEmpty = sign === null && batch === null;
  const lane = laneOf(layout, receiver);
  const source = lane && cellBox(columns, lane, offset);
  const home = { ...pointAlong(line, 0), reach: 0 };
  return {
    flight,
    box: { ...boxAt(point, resting), width: width + (epoch === null ? 0 : beside) },
    gate,
    mark: {
      key,
      ...point,
      line,
      reach,
      counted: Number(count === 0),
      width,
      height,
      state,
      tone,
      texts,
      isRejected: error !== null && epoch !== null && beside === 0,
      isConsumers: requester === 'client',
      isTied: !resting.isHidden && !resting.isBeyondFault,
      // In the stacked layout, waiting fetches are too close together to tap, so they cannot be selected.
      selection:
        count === 0 || (state === 'waiting' && layout.stacked) ? null : selectionOf(flight),
      batch:
        batch && source !== undefined
          ? {
              ...batch,
              enters: {
                box: { ...source, x: source.x - point.x, y: source.y - point.y },
                fontSize: batch.fontSize * Math.min(1.5, source.width / batch.box.width),
              },
            }
          : null,
      highWatermark:
        summary.says === 'reply' &&
        summary.highWatermark >= 0 &&
        isEmpty &&
        state !== 'held' &&
        showsWatermark &&
        height > 24
          ? summary.highWatermark
          : null,
      description: describeFlight(flight, view, offset),
      enters: home,
      leaves: state === 'waiting' ? home : {},
    },
  };
}
