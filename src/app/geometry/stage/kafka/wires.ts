import type { Moment } from '../../moment';
import { along, polyline } from '../arrow';
import type { Box, Point } from '../numbers';
import type { KafkaLayout } from './layout';
import { isRefusal } from './message-words';
import { linkStates, trafficOf, type Traffic } from './traffic';
import { headsApart } from './wire-heads';
import { loadOf, type WireLoad } from './wire-load';
import { isClients, placeAll, type Entry, type MoreMark, type Placed } from './wire-places';
import { reachOf } from './wire-reach';
import { signAt, slipsAt, wayOf, type Ledger } from './wire-ways';
import { phoneLine, sentenceOf, type PhoneLine } from './wire-words';

/** A message on its way, or a link that is not open: an arrow with what it carries and a few words. */
export interface WireMark extends WireLoad {
  readonly key: string;
  /** The message that is selected with it; null for a link. */
  readonly message: number | null;
  /** The whole way, from the sender to the receiver. */
  readonly way: readonly Point[];
  /** The part that is behind the message; empty for a link. */
  readonly done: readonly Point[];
  readonly look: 'request' | 'reply' | 'records' | 'refusal' | 'cut' | 'heldLink' | 'slow';
  /** Top left corner of the first slip of metadata on its way; null for anything else. */
  readonly slips: Point | null;
  /** Where two bars say that it is held or waits at a paused receiver. */
  readonly bars: Point | null;
  /** Where it was lost. */
  readonly lost: Point | null;
  /** Where a link has its gap. */
  readonly gap: Point | null;
  /** Around its head, or beside a shared track in its row: for its ring. */
  readonly box: Box;
  /** What selects it besides its head: its row with the words, and its sign there. */
  readonly reach: readonly Box[];
  /** All about it, as a sentence. */
  readonly label: string;
}

/** Everything between the lanes, the controller and the clients in one frame. */
export interface WireMarks {
  readonly wires: readonly WireMark[];
  /** The ways of all messages as one path, which lies under their arrows. */
  readonly ways: string;
  /** How many had no room, by lane. */
  readonly more: readonly MoreMark[];
  /** A phone writes one line about all of them. */
  readonly line: PhoneLine | null;
}

/** Messages and links of a moment, in their places; answers lead to the `rows` of the ledger. */
export function wireMarks(
  moment: Moment,
  layout: KafkaLayout,
  rows: Ledger['rows'] = [],
): WireMarks {
  const { view } = moment.frame;
  const links = linkStates(view).map((state): Entry => ({ kind: 'link', key: state.key, state }));
  const traffic = trafficOf(moment).map((each): Entry => ({
    kind: 'message',
    key: each.key,
    traffic: each,
  }));
  const { placed, more } = placeAll([...links, ...traffic], moment, layout);
  const ledger = { promises: moment.frame.ledger.promises, rows };
  const marks = placed.map((each) => wire(each, { layout, ledger, nowMs: view.nowMs }));
  // Links first: the arrow of a message lies over the dashes of its track.
  const wires = headsApart(marks, placed, layout).sort(
    (one, other) => Number(one.message !== null) - Number(other.message !== null),
  );
  const ways = wires.map(({ message, way }) => (message === null ? '' : polyline(way))).join('');
  const told = traffic.length === 0 ? links : traffic;
  const line =
    layout.messagesY === null || told.length === 0
      ? null
      : phoneLine(told, { layout, y: layout.messagesY });
  return { wires, ways, more, line };
}

/** Unscaled length of an arrow that has just left: it has turned into its track, or has room for its slips. */
const LEFT = 27;

const NO_LOAD: WireLoad = { cells: [], words: null, under: null };

function wire(
  placed: Placed,
  { layout, ledger, nowMs }: { layout: KafkaLayout; ledger: Ledger; nowMs: number },
): WireMark {
  const { entry } = placed;
  const k = layout.scale;
  const way = wayOf(placed, layout, ledger);
  const load = placed.bare ? NO_LOAD : loadOf(placed, k);
  const part = entry.kind === 'link' ? 0.5 : entry.traffic.part;
  const done = along(way, part, (isClients(entry) ? LEFT / 2 : LEFT) * k);
  const tip = done.at(-1) ?? { x: 0, y: 0 };
  const sign = signAt(placed, { tip, isThere: part === 1 }, layout);
  const box = boxOf(placed, layout.phone ? sign : tip, layout);
  const base = { ...load, key: entry.key, way, box, label: sentenceOf(entry, nowMs) };
  if (entry.kind === 'link') {
    const { state } = entry.state.link;
    const look = state === 'cut' ? 'cut' : state === 'held' ? 'heldLink' : 'slow';
    const none = { message: null, done: [], reach: [], lost: null, slips: null };
    return { ...base, ...none, look, bars: state === 'held' ? sign : null, gap: sign };
  }
  const { state, message } = entry.traffic;
  const look = lookOf(message);
  return {
    ...base,
    message: message.id,
    done,
    reach: reachOf(placed, sign, layout),
    look,
    slips: look === 'records' ? slipsAt(placed, sign, k) : null,
    bars: state === 'held' || state === 'waits' ? sign : null,
    lost: state === 'lost' ? sign : null,
    gap: null,
  };
}

/** So far inside the stage that its ring is whole. */
function boxOf({ port, y, tall }: Placed, tip: Point, { corridor, scale: k }: KafkaLayout): Box {
  if (port === null)
    return { x: Math.max(4 * k, tip.x - 10 * k), y: tip.y - 9 * k, width: 20 * k, height: 18 * k };
  const height = (tall ? 24 : 13) * k;
  const x = corridor.from - 4 * k;
  return { x, y: y - height / 2, width: corridor.to - corridor.from, height };
}

function lookOf(message: Traffic['message']): WireMark['look'] {
  if (message.kind === 'Metadata') return 'records';
  if (isRefusal(message)) return 'refusal';
  return message.kind.endsWith('Reply') ? 'reply' : 'request';
}
