import type { BrokerId, EndPoint } from '../../../../kernel/ids';
import type { Moment } from '../../moment';
import type { LaneLayout } from '../layout';
import { middleOf, type Point } from '../numbers';
import { textWidth } from '../text';
import type { KafkaLayout } from './layout';
import type { LinkState, Traffic } from './traffic';
import { kafkaStage as t } from '../../../../texts/en/kafka-stage';

/** Something to draw between two ends. */
export type Entry =
  | { readonly kind: 'message'; readonly key: string; readonly traffic: Traffic }
  | { readonly kind: 'link'; readonly key: string; readonly state: LinkState };

/** How many had no room beside a lane. */
export interface MoreMark extends Point {
  readonly text: string;
}

/** From left to right. */
interface Room {
  readonly from: number;
  readonly to: number;
}

/** Something in a row of its own, beside the lane of who asks. */
export interface Placed {
  readonly entry: Entry;
  /** Null between a client and the controller. */
  readonly lane: LaneLayout | null;
  /** Height of its line. */
  readonly y: number;
  /** Where its track ends at who is asked: all who ask the same one share it. Null for a straight line. */
  readonly port: Point | null;
  /** The part of its row that no track crosses. */
  readonly room: Room;
  /** Its row has the height of two lines of words. */
  readonly tall: boolean;
  /** Its row has room for a sign, not for words. */
  readonly bare: boolean;
}

/** Unscaled heights of rows: words above a line, beside a track in one line and in two, a sign or a count alone. */
const ROW = { above: 24, beside: 15, tall: 28, bare: 11 };

/** Sender and receiver. */
export function endsOf(entry: Entry): { readonly from: EndPoint; readonly to: EndPoint } {
  return entry.kind === 'link' ? entry.state.link : entry.traffic.message;
}

/** Whether it travels between a client and the cluster. */
export function isClients(entry: Entry): boolean {
  const { from, to } = endsOf(entry);
  return from === 'client' || to === 'client';
}

interface Routed {
  readonly entry: Entry;
  /** Beside whose lane it stands. */
  readonly host: BrokerId | null;
  /** On whose track it runs. */
  readonly asked: EndPoint | null;
}

/** Of the ends of a link, the leader counts as asked. The controller has a track only on a phone. */
function route(entry: Entry, leader: BrokerId | null, phone: boolean): Routed {
  const { from, to } = endsOf(entry);
  const answers =
    entry.kind === 'link' ? from === leader : entry.traffic.message.kind.endsWith('Reply');
  const [host = null, other] = (answers ? [to, from] : [from, to]).filter(
    (end) => typeof end === 'number',
  );
  return { entry, host, asked: other ?? (phone && !isClients(entry) ? 'controller' : null) };
}

/** The rows on one side of a lane. */
interface Side {
  readonly lane: LaneLayout;
  readonly rows: readonly { readonly routed: Routed; readonly y: number; readonly bare: boolean }[];
  readonly tall: boolean;
  readonly folded: number;
  readonly foldedY: number;
  readonly portY: number;
}

/** What this frame ended, sent or held; then links; then what was under way before. */
function byImportance(all: readonly Routed[], { before }: Moment): readonly Routed[] {
  const known = new Map(before?.view.messages.map(({ id, dueMs }) => [id, dueMs]));
  const rank = ({ entry }: Routed): number => {
    if (entry.kind === 'link') return 2;
    const { state, message } = entry.traffic;
    if (state === 'lost' || state === 'arrived') return 0;
    return known.get(message.id) === message.dueMs ? 3 : 1;
  };
  return all.toSorted((one, other) => rank(one) - rank(other));
}

type HeightOf = (routed: Routed) => number;

function heightOfAll(all: readonly Routed[], heightOf: HeightOf): number {
  return all.reduce((sum, each) => sum + heightOf(each), 0);
}

/** The most important that fit into a height, in their order; if not all do, a row stays for the count. */
function fitting(
  all: readonly Routed[],
  { height, heightOf, moment }: { height: number; heightOf: HeightOf; moment: Moment },
): readonly Routed[] {
  if (heightOfAll(all, heightOf) <= height) return all;
  let left = height - ROW.bare;
  const kept = byImportance(all, moment).filter((each) => {
    if (heightOf(each) > left) return false;
    left -= heightOf(each);
    return true;
  });
  return all.filter((each) => kept.includes(each));
}

/** Stacks rows around a lane's middle. Tracks and the port lie towards the other lanes, so that few lines cross. */
function sideOf(
  all: readonly Routed[],
  { layout, lane, hasPort }: { layout: KafkaLayout; lane: LaneLayout; hasPort: boolean },
  moment: Moment,
): Side {
  const { scale: k, phone } = layout;
  const worded: HeightOf = ({ asked }) => (asked === null ? ROW.above : ROW.beside);
  const port = hasPort ? ROW.bare : 0;
  // Rows reach into the gaps between lanes, their lines do not.
  const height = lane.box.height / k + (phone ? 0 : 7) - port;
  const crowded = heightOfAll(all, worded) > height;
  // The sign of a link that is held or cut says as much as its word.
  const isBare = ({ entry }: Routed): boolean =>
    phone || (crowded && entry.kind === 'link' && entry.state.link.state !== 'open');
  const least: HeightOf = (each) => (isBare(each) ? ROW.bare : worded(each));
  const shown = fitting(all, { height, heightOf: least, moment });
  const folded = all.length - shown.length;
  const count = folded > 0 ? ROW.bare : 0;
  const tall = !phone && shown.length * ROW.tall + count <= height;
  const heightOf = (each: Routed): number => (tall ? ROW.tall : least(each));
  const down = lane.index < layout.lanes.length / 2 ? k : -k;
  let taken = -(heightOfAll(shown, heightOf) + port + count) / 2;
  const next = (row: number): number => {
    taken += row;
    return middleOf(lane.box) + (taken - row / 2) * down;
  };
  const countY = down > 0 ? null : next(count);
  const straight = shown.filter(({ asked }) => asked === null);
  const tracked = shown.filter(({ asked }) => asked !== null);
  const rows = [straight, tracked]
    .flatMap((group) => (down > 0 ? group : group.toReversed()))
    .map((routed) => ({
      routed,
      y: next(heightOf(routed)) + (routed.asked === null && !isBare(routed) ? 6.8 * k : 0),
      bare: isBare(routed),
    }));
  // The count stands under the rows, whichever way they are stacked.
  const foldedY = countY ?? next(count);
  const portY = next(port);
  return { lane, rows: down > 0 ? rows : rows.toReversed(), tall, folded, foldedY, portY };
}

interface Track {
  readonly asked: EndPoint;
  readonly port: Point;
  readonly top: number;
  readonly bottom: number;
}

/** One for each who is asked, the shortest next to the lanes. */
function tracksOf(sides: readonly Side[], layout: KafkaLayout): readonly Track[] {
  const k = layout.scale;
  const rows = sides.flatMap((side) => side.rows);
  const spans = [...new Set(rows.flatMap(({ routed }) => routed.asked ?? []))]
    .map((asked) => {
      const y = sides.find(({ lane }) => lane.brokerId === asked)?.portY ?? layout.controller.y;
      const ends = rows.filter(({ routed }) => routed.asked === asked).map((row) => row.y);
      return { asked, y, top: Math.min(y, ...ends), bottom: Math.max(y, ...ends) };
    })
    .sort((one, other) => one.bottom - one.top - (other.bottom - other.top));
  const step = Math.min(6, 12 / Math.max(1, spans.length - 1));
  return spans.map(({ asked, y, top, bottom }, index) => {
    const x = layout.corridor.from + (asked === 'controller' ? 21.5 : 7 + index * step) * k;
    return { asked, port: { x, y }, top, bottom };
  });
}

/** Right of the tracks that pass a row, and of the heads of their arrows. */
function roomAt(y: number, tracks: readonly Track[], { corridor, scale: k }: KafkaLayout): Room {
  const passing = tracks.filter(({ top, bottom }) => top < y + 14 * k && bottom > y - 20 * k);
  const last = Math.max(corridor.from, ...passing.map(({ port }) => port.x));
  return { from: last + 4.5 * k, to: corridor.to - 0.5 * k };
}

function moreMark(count: number, { from, to }: Room, { y, k }: { y: number; k: number }): MoreMark {
  const words = t().more(count);
  const text = textWidth(words, { size: 11 * k }) <= to - from ? words : `+${count}`;
  return { x: (from + to) / 2, y: y + 3.5 * k, text };
}

/**
 * Gives each a row beside a lane, as far as there is room; the rest is counted. Nothing shares a row, and words stand
 * right of all tracks, so no line runs through them. Lines do share tracks and cross each other.
 */
export function placeAll(
  entries: readonly Entry[],
  moment: Moment,
  layout: KafkaLayout,
): { placed: readonly Placed[]; more: readonly MoreMark[] } {
  const k = layout.scale;
  const { leader } = moment.frame.view.partition;
  const all = entries.map((entry) => route(entry, leader, layout.phone));
  const sidesOf = (some: readonly Routed[]): readonly Side[] =>
    layout.lanes.flatMap((lane) => {
      const own = some.filter(({ host }) => host === lane.brokerId);
      const hasPort = some.some(({ asked }) => asked === lane.brokerId);
      return own.length > 0 || hasPort ? [sideOf(own, { layout, lane, hasPort }, moment)] : [];
    });
  const left = sidesOf(all.filter(({ entry }) => isClients(entry)));
  const right = sidesOf(all.filter(({ entry }) => !isClients(entry)));
  const tracks = tracksOf(right, layout);
  // Along the ledger answers run to their rows.
  const door = { from: layout.door.from + 5 * k, to: layout.door.to };
  const placed: Placed[] = [];
  const more: MoreMark[] = [];
  for (const side of [...left, ...right]) {
    const { lane, rows, tall, folded, foldedY } = side;
    const roomOf = (y: number): Room => (left.includes(side) ? door : roomAt(y, tracks, layout));
    for (const { routed, y, bare } of rows) {
      const port = tracks.find(({ asked }) => asked === routed.asked)?.port ?? null;
      placed.push({ entry: routed.entry, lane, y, port, room: roomOf(y), tall, bare });
    }
    if (folded > 0) more.push(moreMark(folded, roomOf(foldedY), { y: foldedY, k }));
  }
  // Above the lanes is one row, for the newest.
  const [entry, ...older] = all.flatMap((each) => (each.host === null ? each.entry : [])).reverse();
  if (entry !== undefined)
    placed.push({
      entry,
      lane: null,
      y: 5 * k,
      port: null,
      room: layout.door,
      tall: false,
      bare: layout.phone,
    });
  if (older.length > 0)
    more.push(
      moreMark(older.length, { from: layout.promises.x, to: layout.door.from }, { y: 9 * k, k }),
    );
  return { placed, more: layout.phone ? [] : more };
}
