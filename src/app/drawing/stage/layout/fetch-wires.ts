/**
 * A follower's wire leads from its empty slot to the same offset under the leader's log. Where records or another wire are in
 * between, the wire turns one corner and arrives further right. The nearest follower comes first, so no two wires cross.
 *
 *     leader        a   _
 *                      |?| |?|       Fetches share a place when the row ends.
 *     follower      a   o   |
 *     follower      a   o---'
 *     cut off       o--|?|(x)'       A faulty link has its sign in the follower's own row.
 */
import { groups, sort } from 'd3';
import { faultyLinkOf, stateOf } from '#engine/playback/route';
import { endsOf, type Flight } from '#core/flight';
import type { BrokerId, Offset } from '#core/ids';
import { holdsMessages } from '#core/link';
import { brokerOf } from '#core/view';
import {
  bottomOf,
  grow,
  middleOf,
  rightOf,
  type Point,
  type Size,
} from '../../../ui/layout/geometry';
import type { Backdrop } from './backdrop';
import { cellBox, columnX } from './columns';
import { faultsOf, hasFault } from './faults';
import { centerOf, textBox } from './labels';
import { laneOf, type Lane } from './regions';
import { rounded, type Path } from './paths';
import { ROW, SIGN_RADIUS } from './sizes';

export interface FetchWire {
  readonly follower: BrokerId;
  readonly broker: BrokerId;
  readonly flights: readonly Flight[];
  readonly offset: Offset;
  /** `line` is the whole path that the fetches travel. `link` is the part that is always drawn, and ends at the broker's row. */
  readonly line: Path;
  readonly link: Path;
  /** Where a fetch rests: `stop` in the follower's row, `beyond` past a fault's sign, and `end` at the broker. Each can be null. */
  readonly stop: Point | null;
  readonly beyond: Point | null;
  readonly end: Point | null;
  /** The place for the sign of a fault. */
  readonly sign: Point | null;
  /** The position of the handle that disconnects a healthy link: at the wire's corner, or where it leaves the follower's row. */
  readonly handle: Point;
}

/**
 * The space that fetches and their wires leave for a row's labels, as x coordinates. The log's line is free after `log`, the
 * progress bars' line after `progress`, and notes must end before `notesEnd`.
 */
export interface RowUse {
  log: number;
  progress: number;
  notesEnd: number;
}

/** The distance that a wire keeps from the records and labels that it passes. */
const CLEARANCE = 9;
/** How far a fetch's leader epoch sticks out to the right of the fetch. */
const EPOCH_WIDTH = 15;

/** The size of a fetch. `beside` is the extra width for its leader epoch; 0 for a small fetch, which shows the epoch inside. */
export function fetchSize({ layout, emphasis }: Backdrop): Size & { readonly beside: number } {
  const lane = layout.fetchesEnd - layout.log.x - layout.log.width;
  const height = Math.min(32, layout.rows.progress - 7, lane - 6);
  const isLarge = layout.rows.progress > ROW.progress.low && lane >= 58;
  const beside = isLarge && emphasis.coloursEpochs ? EPOCH_WIDTH : 0;
  return { width: Math.max(26, height + (isLarge ? 6 : 2)), height, beside };
}

export function fetchOffset({ message }: Flight, { view }: Backdrop): Offset {
  const asked = message.handling?.request ?? message.summary;
  if (asked.says === 'fetchFrom' || asked.says === 'readFrom') return asked.offset;
  const follower = view.brokers.find(({ brokerId }) => brokerId === message.to);
  return message.records[0]?.offset ?? follower?.log.endOffset ?? 0;
}

/** Each follower with the broker that it fetches from, even if no fetch is in flight. The nearest follower below a broker is first. */
function pairsOf(flights: readonly Flight[], backdrop: Backdrop) {
  const { view, layout } = backdrop;
  const sent = groups(flights, ({ message }) => Object.values(endsOf(message)).join());
  const pairs = view.brokers.flatMap((follower) =>
    view.brokers.flatMap((broker) => {
      const { brokerId, internals, believes, log } = follower;
      const ends = [brokerId, broker.brokerId];
      const [, own = []] = sent.find(([key]) => key === ends.join()) ?? [];
      const follows =
        internals === null
          ? view.partition.leader === broker.brokerId
          : internals.role === 'follower' && believes?.leader === broker.brokerId;
      const [from, to] = ends.map((id) => laneOf(layout, id));
      // A fetch that its follower has abandoned gets no wire while it only waits at a former leader.
      const isInUse = own.some(({ state }) => state !== 'waiting' || to?.progress !== null);
      if (!from || !to || from === to || !(follows || isInUse)) return [];
      const rows = from.index - to.index;
      const offset = own[0] ? fetchOffset(own[0], backdrop) : log.endOffset;
      return { from, to, flights: own, offset, rank: rows > 0 ? rows : layout.lanes.length - rows };
    }),
  );
  return sort(pairs, ({ rank }) => rank);
}

export function fetchWiresOf(flights: readonly Flight[], backdrop: Backdrop) {
  const { view, layout, columns, lanes } = backdrop;
  const { width, beside } = fetchSize(backdrop);
  const slotOf = (lane: Lane) =>
    cellBox(columns, lane, brokerOf(view, lane.brokerId)?.log.endOffset ?? 0);
  const uses = layout.lanes.map((lane): RowUse => {
    const { cells = [], elsewhere = null } = lanes[lane.index] ?? {};
    const words = elsewhere ? [grow(textBox(elsewhere), CLEARANCE)] : [];
    const log = Math.max(...[slotOf(lane), ...cells.map(({ box }) => box), ...words].map(rightOf));
    return { log, progress: log, notesEnd: rightOf(lane.box) };
  });
  const useOf = ({ index }: Lane): RowUse => uses[index] ?? { log: 0, progress: 0, notesEnd: 0 };
  /** Reserves the next free position after a row's log, and returns its centre; null if the row is full. */
  const next = (lane: Lane, size: number, kept = 0): Point | null => {
    const use = useOf(lane);
    if (use.log + size + kept + 3 > layout.fetchesEnd) return null;
    use.log += size + Math.min(CLEARANCE, layout.fetchesEnd - use.log - size - kept - 1);
    return { x: use.log - size / 2, y: lane.middleY };
  };

  // A leader that is disconnected from all other brokers gets one fault sign in its own row, where their wires join.
  const faults = faultsOf(view).filter(({ oneWay, state }) => !oneWay && state === 'cut');
  const cutOff = layout.lanes.filter(({ brokerId, progress }) => {
    const peers = faults.filter(
      ({ owner, peer }) => owner === brokerId && typeof peer === 'number',
    );
    return progress !== null && peers.length > 1 && peers.length === view.brokers.length - 1;
  });
  const signed = new Set<string>();
  const pairs = pairsOf(flights, backdrop).map((pair) => {
    const { from, to } = pair;
    const ends = [from.brokerId, to.brokerId];
    // Two brokers that each think they lead have one link, and so one sign.
    const isCutOff = cutOff.includes(to);
    const isFaulty =
      !isCutOff && hasFault(view, ends) && signed.size < signed.add(sort(ends).join()).size;
    const isInSlot = lanes[from.index]?.slot !== null;
    const home = isInSlot ? centerOf(slotOf(from)) : { x: useOf(from).log + 6, y: from.middleY };
    const needsStop =
      isFaulty ||
      (isCutOff && pair.flights.length > 0) ||
      !isInSlot ||
      stateOf(view, from.brokerId) === 'paused';
    const stop = needsStop ? next(from, width + beside, isFaulty ? 2 * SIGN_RADIUS + 4 : 0) : null;
    const sign = isFaulty ? next(from, 2 * SIGN_RADIUS) : null;
    const back = faultyLinkOf({ from: to.brokerId, to: from.brokerId }, view);
    const holdsResponses = back !== undefined && (back.state === 'open' || holdsMessages(back));
    const beyond = sign !== null && holdsResponses ? next(from, width + beside) : null;
    const isDirect = isInSlot && stop === null && sign === null && from.index > to.index;
    const rest = stop === null ? (isInSlot ? home : null) : { ...stop, x: stop.x - beside / 2 };
    return { ...pair, home, stop: rest, sign, beyond, isDirect };
  });

  type Pair = (typeof pairs)[number];
  const lastX = layout.fetchesEnd - 1;
  /** The rows whose logs a wire has to pass. */
  const passedBy = ({ from, to, isDirect }: Pair): readonly Lane[] =>
    layout.lanes
      .slice(Math.min(from.index, to.index), Math.max(from.index, to.index) + 1)
      .filter((lane) =>
        lane === from ? !isDirect : lane !== to || (from.index < to.index && to.progress !== null),
      );
  // A wire without a fetch on it may reach a little into the notes' column, so that it need not overlap another wire.
  const lastWireX = Math.min(lastX + 2 * CLEARANCE, Math.max(lastX, layout.epochX - 2 * CLEARANCE));
  const clearOf = (pair: Pair): number =>
    Math.min(
      lastWireX,
      Math.max(pair.home.x, ...passedBy(pair).map((lane) => useOf(lane).log + CLEARANCE)),
    );

  // If internals fill the lines under a log, a wire can pass only at the right end of the row.
  const { notesBelow } = layout.rows;
  const keepsRight = notesBelow > ROW.note.twoLines || (layout.hasConditions && notesBelow > 0);
  const step = Math.max(width + beside + 6, (columns.cellWidth + width) / 2 + 4);

  const wires = groups(pairs, ({ to }) => to).flatMap(([to, own]) => {
    const isCutOff = cutOff.includes(to);
    const limit = lastX - (isCutOff ? width / 2 + beside + SIGN_RADIUS + 2 : 0);
    let last: Point | null = null;
    const placed = own.map((pair, place) => {
      const under = columnX(columns, pair.offset) + columns.cellWidth / 2;
      const straight = isCutOff || keepsRight ? under : clearOf(pair);
      // The fetch stays further left if the fetches after it need the space.
      const wanted = Math.max(under, Math.min(straight, limit - step * (own.length - 1 - place)));
      const x: number = Math.max(wanted, last === null ? 0 : last.x + step);
      if (to.progress === null) last = next(to, width + 2 * beside) ?? last;
      else if (last === null || x <= limit)
        last = { x: Math.min(x, limit), y: middleOf(to.progress) + 1 };
      useOf(to).progress = Math.max(useOf(to).progress, (last?.x ?? 0) + width / 2 + beside);
      return { ...pair, end: last };
    });
    const joint = Math.min(
      lastX,
      Math.max(useOf(to).progress + SIGN_RADIUS + 4, ...own.map(clearOf)),
    );

    return placed.map((pair, place): FetchWire => {
      const { from, home, end } = pair;
      const target = end ?? { x: useOf(to).log, y: to.middleY };
      const isBelow = from.index > to.index;
      const x = keepsRight
        ? lastX - (pair.sign === null ? 0 : CLEARANCE - 2)
        : isCutOff
          ? joint
          : Math.min(
              lastWireX - (place < placed.length - 1 ? CLEARANCE - 2 : 0),
              Math.max(target.x, clearOf(pair)),
            );
      for (const lane of [from, ...passedBy(pair)]) useOf(lane).log = Math.max(useOf(lane).log, x);
      for (const lane of layout.lanes.slice(...sort([from.index, to.index])))
        useOf(lane).notesEnd = Math.min(useOf(lane).notesEnd, x);
      useOf(to).progress = Math.max(useOf(to).progress, x + (isCutOff ? SIGN_RADIUS : 0));
      const corner = { ...home, x };
      const edge = { x, y: isCutOff ? target.y : isBelow ? bottomOf(to.box) : to.box.y };
      return {
        ...pair,
        follower: from.brokerId,
        broker: to.brokerId,
        line: rounded([home, corner, { ...target, x }, target]),
        link: rounded([home, corner, edge]),
        sign: isCutOff ? edge : pair.sign,
        handle:
          x - home.x > columns.cellWidth / 2
            ? corner
            : { x, y: isBelow ? from.box.y - 2 : bottomOf(from.box) },
      };
    });
  });
  return { wires, uses };
}
