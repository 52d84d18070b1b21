/**
 * A fetch is a pull: an open box on a line that stays tied to the follower's empty slot. It goes out empty, waits under the
 * same offset of the leader's log, and is pulled home with a copy of the records.
 *
 *     leader        a   _
 *                      |?| |?|        reach 1
 *                       |    \
 *     follower      a   o     |       reach 0
 *                            /
 *     follower      a   o---'
 *     cut off       o--|?|(x)         a faulty link has its sign in the follower's own row
 */
import { range, sort } from 'd3';
import { isOnSlowLink, stateOf } from '#engine/playback/route';
import { bottomOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { endsOf, errorIn, isResponse, type Flight } from '#core/flight';
import type { BrokerId, EndPoint, Offset } from '#core/ids';
import type { Selection } from '#core/model';
import { brokerOf } from '#core/view';
import { batchOf, type Batch } from './batch';
import { placedGate, type Placed } from './checks';
import { boundaryX, cellBox } from './columns';
import { boxAt, type Size } from './free-space';
import { portOf, slotOf, type Backdrop } from './backdrop';
import { centerOf, epochText, intersects, textBox, type Text, type Tone } from './labels';
import { laneOf, type Lane } from './layout';
import { describeFlight, selectionOf, toneOf } from './message-words';
import { curve, lengthOf, pointAlong, type Path } from './paths';
import { isDown, roleOf, type View } from './replicas';
import type { Tweened } from './tween';

export interface FetchMark extends Size, Tweened<{ reach: number }> {
  readonly key: string;
  readonly line: Path;
  /** Where it is on its line, from 0 at the requester to 1 at the broker. */
  readonly reach: number;
  readonly state: Flight['state'];
  readonly tone: Tone;
  /** These are placed around its middle. */
  readonly batch: Batch | null;
  readonly texts: readonly Text[];
  /** The high watermark, in a response that brings nothing else. */
  readonly highWatermark: Offset | null;
  readonly selection: Selection | null;
  readonly description: string;
}

/** The way of a requester's fetches to one broker, whether or not one is under way. */
export interface FetchPath {
  readonly requester: EndPoint;
  readonly broker: BrokerId;
  readonly flight: Flight | undefined;
  readonly offset: Offset;
  readonly line: Path;
  /** The place for the sign of a faulty link between two brokers. */
  readonly sign: Point | null;
  /** Whether that is at the broker's row, and not in the follower's. */
  readonly isBrokerCutOff: boolean;
}

/** How far a request is drawn when it has just been sent. */
const HEAD_START = 48;
/** How far a rejected one bounces back, which keeps it out of the next row. */
const BOUNCE = { wide: 46, stacked: 20 };
const EPOCH_WIDTH = 17;
const POINTS = 20;
/** The line of a follower that is further behind than this runs under the longer logs. */
const DETOUR_MAX = 180;
/** Where else on its line a fetch can rest, the nearest first. */
const DETOURS = range(1, 51).flatMap((step) => [-step / 50, step / 50]);

function lookOf(flight: Flight | undefined, { layout, emphasis }: Backdrop) {
  const height = Math.min(32, (layout.rows?.progress ?? 0) - 2);
  const batch =
    flight === undefined || flight.state === 'waiting'
      ? null
      : batchOf(flight.message, { size: height - (height > 30 ? 7 : 4), emphasis });
  const width = Math.max(height + 6, (batch?.box.width ?? 0) + (height > 30 ? 12 : 8));
  // A small one has its leader epoch inside, and a large one at its side.
  return {
    batch,
    width,
    height,
    beside:
      emphasis.coloursEpochs && height > 30 && layout.log.width > 70 * layout.lanes.length
        ? EPOCH_WIDTH
        : 0,
  };
}

function offsetOf({ message }: Flight, { view }: Backdrop): Offset {
  const asked = message.handling?.request ?? message.summary;
  if (asked.says === 'fetchFrom' || asked.says === 'readFrom') return asked.offset;
  return (
    message.records[0]?.offset ??
    view.brokers.find(({ brokerId }) => brokerId === message.to)?.log.endOffset ??
    0
  );
}

/** Every requester keeps its place at its broker while its fetch is away, so that the others need not move. */
export function fetchPaths(flights: readonly Flight[], backdrop: Backdrop): readonly FetchPath[] {
  const { view, layout, columns } = backdrop;
  return layout.lanes.flatMap((lane) => {
    const { brokerId: broker } = lane;
    const sent = flights
      .filter(({ message }) => endsOf(message).receiver === broker)
      .map((flight) => ({
        requester: endsOf(flight.message).requester,
        flight,
        offset: offsetOf(flight, backdrop),
      }));
    // A deposed leader still expects the fetches that a fault keeps from it.
    const isDeposed = view.brokers.some(
      (each) => each.brokerId === broker && roleOf(view, each) === 'deposed',
    );
    const idle = view.brokers
      .filter(
        ({ brokerId, believes, internals }) =>
          (isDeposed && hasFault(view, [brokerId, broker])) ||
          (internals === null
            ? view.partition.leader === broker
            : internals.role === 'follower' && believes?.leader === broker),
      )
      .filter(
        ({ brokerId }) =>
          brokerId !== broker && !sent.some(({ requester }) => requester === brokerId),
      )
      .map(({ brokerId, log }) => ({
        requester: brokerId,
        flight: undefined,
        offset: log.endOffset,
      }));
    const consumers = (view.clients?.consumers ?? [])
      .filter(({ polling, leader, readReplica = leader }) => polling && readReplica === broker)
      .filter(({ name }) => !sent.some(({ flight }) => flight.message.client === name))
      .map(({ position }) => ({
        requester: 'client' as const,
        flight: undefined,
        offset: position ?? 0,
      }));
    const rankOf = ({ requester }: { requester: EndPoint }): number => {
      const rows = (laneOf(layout, requester)?.index ?? lane.index) - lane.index;
      return rows === 0 && layout.stacked
        ? Infinity
        : rows >= 0
          ? rows
          : layout.lanes.length - rows;
    };
    // Where the gap under the row has room, a consumer's fetch stops there, in front of its offset and clear of the bars.
    const { height } = lookOf(undefined, backdrop);
    const next = layout.lanes[lane.index + 1];
    const gap =
      (next === undefined ? layout.height : next.box.y - (next.progress ? 24 : 0)) -
      bottomOf(lane.box);
    const isUnder = ({ requester }: { requester: EndPoint }): boolean =>
      requester === 'client' &&
      !layout.stacked &&
      gap >= height - 6 &&
      (lane.progress === null || broker === view.partition.leader);
    let right = 0;
    const places = sort([...sent, ...idle, ...consumers], ({ offset }) => offset, rankOf).map(
      (each) => {
        const { width, beside } = lookOf(each.flight, backdrop);
        if (isUnder(each)) return { ...each, x: boundaryX(columns, each.offset) - width / 2 };
        const left = Math.max(right, cellBox(columns, lane, each.offset).x);
        right = left + width + beside + 4;
        return { ...each, x: left + width / 2 };
      },
    );
    const overflow = Math.max(0, right - Math.min(layout.width, rightOf(lane.box) + 40));
    const y =
      lane.progress === null
        ? lane.cellY + layout.cellSize + lookOf(undefined, backdrop).height / 2 + 2
        : centerOf(lane.progress).y + 1;
    return places.map(({ x, ...each }) => ({
      ...each,
      broker,
      ...lineOf(
        each.requester,
        lane,
        isUnder(each) ? { x, y: bottomOf(lane.box) + height / 2 - 1 } : { x: x - overflow, y },
        backdrop,
      ),
    }));
  });
}

function hasFault({ links }: View, ends: readonly EndPoint[]): boolean {
  return links.some(({ from, to }) => ends.includes(from) && ends.includes(to));
}

function lineOf(
  requester: EndPoint,
  broker: Lane,
  to: Point,
  backdrop: Backdrop,
): Pick<FetchPath, 'line' | 'sign' | 'isBrokerCutOff'> {
  const { view, layout, lanes } = backdrop;
  const lane = laneOf(layout, requester);
  if (lane === undefined)
    return { line: consumerLine(broker, to, backdrop), sign: null, isBrokerCutOff: false };
  const { width, height, beside } = lookOf(undefined, backdrop);
  const words = lanes[lane.index]?.elsewhere ?? null;
  const slot =
    words === null
      ? slotOf(lane, backdrop)
      : { ...slotOf(lane, backdrop), x: rightOf(textBox(words)) };
  const home = centerOf(slot);
  const others = view.partition.replicas.filter((id) => id !== broker.brokerId);
  // If the broker is the one that is cut off, the signs are at the edge of its row.
  const isBrokerCutOff =
    others.length > 1 && others.every((id) => hasFault(view, [id, broker.brokerId]));
  const isFaulty = !isBrokerCutOff && hasFault(view, [requester, broker.brokerId]);
  const edge = layout.width - 15;
  // What a fault or a pause holds up waits in the follower's own row.
  const stop =
    isFaulty || stateOf(view, requester) === 'paused'
      ? {
          x: Math.min(edge, rightOf(slot) + (layout.stacked ? 14 : width + beside + 18)),
          y: home.y,
        }
      : null;
  const sign = isFaulty ? stop : null;
  const from = stop ?? home;
  const rows = lane.index - broker.index;
  // The line bends around the slots of the rows that it passes.
  const passed = layout.lanes
    .slice(Math.min(lane.index, broker.index + 1), Math.max(lane.index, broker.index) + 1)
    .map((each) => rightOf(slotOf(each, backdrop)))
    .filter((right) => right - rightOf(slot) < DETOUR_MAX);
  const side = Math.min(
    edge,
    Math.max(Math.max(rightOf(slot), ...passed) + width / 2 + 6, from.x + 10, to.x) +
      9 * Math.abs(rows),
  );
  const x = rows === 1 && stop === null ? (from.x + to.x) / 2 : (8 * side - from.x - to.x) / 6;
  const rise = to.y - from.y;
  const controls = [
    { x, y: from.y + rise * (stop ? 0 : 0.2) },
    { x, y: to.y - rise * (rows < 0 ? 0 : 0.3) },
  ] as const;
  const line = [home, from, ...curve({ from, controls, to, count: POINTS })];
  return {
    line,
    isBrokerCutOff,
    sign: isBrokerCutOff
      ? (line.findLast(({ y }) => Math.abs(y - to.y) > height / 2 + 11) ?? to)
      : sign,
  };
}

/** Along the lower edge of the broker's row, or down the right margin. */
function consumerLine(broker: Lane, to: Point, backdrop: Backdrop): Path {
  const { stacked, width } = backdrop.layout;
  const { x, y } = portOf({ end: 'client', peer: broker.brokerId, client: 'consumer' }, backdrop);
  const from = { x, y };
  if (stacked)
    return [
      from,
      ...curve({
        from,
        controls: [
          { x: width, y: to.y },
          { x: width, y: to.y },
        ],
        to,
        count: POINTS,
      }),
    ];
  const corner = { x: broker.box.x, y: Math.max(to.y, bottomOf(broker.box) + 1) };
  const [middle, under] = [(x + corner.x) / 2, { x: to.x, y: corner.y }];
  return [
    from,
    ...curve({
      from,
      controls: [
        { x: middle, y },
        { x: middle, y: corner.y },
      ],
      to: corner,
      count: POINTS / 2,
    }),
    ...curve({ from: corner, controls: [under, under], to, count: POINTS / 2 }),
  ];
}

function reachOf(
  { message, state, progress, check }: Flight,
  { line, sign, isBrokerCutOff }: FetchPath,
  clearance: number,
  backdrop: Backdrop,
): number {
  const isBack = isResponse(message);
  const sent = Math.min(0.5, HEAD_START / lengthOf(line));
  const bounced = Math.max(
    0.3,
    1 - BOUNCE[backdrop.layout.stacked ? 'stacked' : 'wide'] / lengthOf(line),
  );
  if (state === 'waiting' || state === 'checking' || state === 'checked') return 1;
  if (state === 'failed' || (check !== null && state === 'moving')) return bounced;
  if (
    state === 'held' ||
    state === 'lost' ||
    (progress % 1 > 0 && isOnSlowLink(message, backdrop.view))
  ) {
    if (isBrokerCutOff) return isBack ? 1 : sent;
    if (sign !== null)
      return Math.max(
        0,
        (lengthOf(line.slice(0, 2)) + (isBack ? clearance : -clearance)) / lengthOf(line),
      );
    // Any nearer, the records would look as if they were stored.
    return isBack || state === 'lost'
      ? Math.min(0.5, (backdrop.columns.cellWidth / 2 + clearance) / lengthOf(line))
      : bounced;
  }
  if (!isBack) return backdrop.emphasis.isLeadIn ? 0 : sent + (1 - sent) * progress;
  return 1 - progress;
}

/** Those that wait at a broker get their places first. */
export function fetchesOf(
  paths: readonly FetchPath[],
  backdrop: Backdrop,
): readonly Placed<FetchMark>[] {
  const placed = sort(paths, ({ flight }) => flight?.state !== 'waiting').flatMap(
    (path) => fetchOn(path, backdrop) ?? [],
  );
  return sort(placed, ({ mark }) => mark.key);
}

function fetchOn(path: FetchPath, backdrop: Backdrop): Placed<FetchMark> | null {
  const { view, layout, columns, lanes, space, emphasis } = backdrop;
  const { flight, line, requester, broker, offset } = path;
  const lane = laneOf(layout, broker);
  const follower = typeof requester === 'number' ? brokerOf(view, requester) : undefined;
  if (flight === undefined || lane === undefined) return null;
  const { key, message, state } = flight;
  // Only a request that is still under way outlasts its follower.
  if (follower && isDown(follower) && (state === 'waiting' || isResponse(message))) return null;
  const { batch, width, height, beside } = lookOf(flight, backdrop);
  const isRequest = state === 'waiting' || !isResponse(message);
  const error = errorIn(message);
  const carried =
    emphasis.coloursEpochs && (isRequest || error !== null)
      ? (message.requestLeaderEpoch ?? null)
      : null;
  const isAgreed =
    carried === view.partition.leaderEpoch &&
    carried === brokerOf(view, broker)?.believes?.leaderEpoch;
  // With an epoch inside, a small one would look full, so it shows only one that can be rejected.
  const epoch = beside === 0 && isAgreed ? null : carried;
  const extra = epoch === null ? 0 : beside;
  const boxOf = (reach: number): Box => ({
    ...boxAt(pointAlong(line, reach), { width, height }),
    width: width + extra,
  });
  const others = lanes.flatMap(({ brokerId, slot }) =>
    brokerId === requester ? [] : (slot ?? []),
  );
  const wanted = reachOf(flight, path, width / 2 + extra + 13, backdrop);
  const reach =
    state === 'delivered'
      ? wanted
      : [0, ...DETOURS]
          .map((detour) => wanted + detour)
          .find((each) => {
            const box = each >= 0 && each <= 1 && boxOf(each);
            return box && space.isFree(box) && !others.some((slot) => intersects(slot, box));
          });
  if (reach === undefined) return null;
  const [box, place, end] = [boxOf(reach), pointAlong(line, reach), pointAlong(line, 1)];
  space.take(box);
  const tone = toneOf(flight);
  const sign =
    error !== null ? '✗' : isRequest ? '?' : message.summary.says === 'diverging' ? '≠' : null;
  const texts: Text[] = [];
  if (sign !== null && (epoch === null || beside > 0))
    texts.push({
      key: sign,
      text: sign,
      tone,
      bold: true,
      anchor: 'middle',
      x: 0,
      y: 0,
      size: Math.max(14, height * 0.6),
    });
  if (epoch !== null)
    texts.push(epochText(epoch, beside > 0 ? { x: width / 2 + 6, y: -2 } : { x: 0, y: -1 }));
  const { summary } = message;
  const isEmpty = sign === null && batch === null;
  const showsWatermark = view.capabilities.network && !emphasis.withheld.includes('highWatermark');
  const source = cellBox(columns, lane, offset);
  const lid = { x: end.x, y: end.y - height / 2 - 1, facing: { x: 0, y: 1 }, size: width + 10 };
  const gate = flight.check === null ? lid : placedGate(lid, backdrop);
  return {
    flight,
    box,
    gate,
    atGate: boxOf(1),
    mark: {
      key,
      line,
      reach,
      width,
      height,
      state,
      tone,
      texts,
      // Small ones wait too close to each other for a finger.
      selection: state === 'waiting' && layout.stacked ? null : selectionOf(flight),
      batch: batch && {
        ...batch,
        enters: {
          box: { ...source, x: source.x - place.x, y: source.y - place.y },
          fontSize: batch.fontSize * Math.min(1.5, source.width / batch.box.width),
        },
      },
      highWatermark:
        summary.says === 'reply' && summary.highWatermark >= 0 && isEmpty && showsWatermark
          ? summary.highWatermark
          : null,
      description: describeFlight(flight, view, offset),
      enters: { reach: 0 },
      leaves: { reach: state === 'waiting' ? 0 : reach },
    },
  };
}
