import type { Moment } from '../../../../run/moment';
import { along, polyline } from '../arrow';
import type { Box, Point } from '../../../../ui/layout/geometry';
import type { KafkaLayout } from './layout';
import { isRejection } from '../../../space-time/layout/message-words';
import { entriesOf, type Entry } from './message-paths/entries';
import { headsApart } from './message-paths/heads';
import { payloadOf, type MessagePayload } from './message-paths/payload';
import { placeAll, type MoreMark, type Placed } from './message-paths/placement';
import { hitAreaOf } from './message-paths/hit-area';
import { signAt, metadataUpdatesAt, routeOf, type ProduceListAnchor } from './message-paths/routes';
import { phoneLine, sentenceOf, type PhoneLine } from './message-paths/labels';

/** A message on its way, or a link that is not open: an arrow with what it carries and a few words. */
export interface MessagePathMark extends MessagePayload {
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
export interface MessagePathMarks {
  readonly wires: readonly MessagePathMark[];
  /** The ways of all messages as one path, which lies under their arrows. */
  readonly ways: string;
  /** How many had no room, by lane. */
  readonly more: readonly MoreMark[];
  /** A phone writes one line about all of them. */
  readonly line: PhoneLine | null;
}

/** Messages and links of a moment, in their places; answers lead to the `rows` of the ledger. */
export function messagePathMarks(
  moment: Moment,
  layout: KafkaLayout,
  rows: ProduceListAnchor['rows'] = [],
): MessagePathMarks {
  const { view } = moment.frame;
  const entries = entriesOf(moment, layout.phone);
  const { placed, more } = placeAll(entries, layout);
  const ledger = { promises: moment.frame.ledger.promises, rows };
  const marks = placed.map((each) => wire(each, { layout, ledger, nowMs: view.nowMs }));
  // Links first: the arrow of a message lies over the dashes of its track.
  const wires = headsApart(marks, placed, layout).sort(
    (one, other) => Number(one.message !== null) - Number(other.message !== null),
  );
  const ways = wires.map(({ message, way }) => (message === null ? '' : polyline(way))).join('');
  const line =
    layout.messagesY === null || entries.length === 0
      ? null
      : phoneLine(entries, { layout, y: layout.messagesY });
  return { wires, ways, more, line };
}

/** Unscaled length of an arrow that has just left: it has turned into its track, or has room for its slips. */
const LEFT = 27;

function wire(
  placed: Placed,
  { layout, ledger, nowMs }: { layout: KafkaLayout; ledger: ProduceListAnchor; nowMs: number },
): MessagePathMark {
  const { entry } = placed;
  const k = layout.scale;
  const way = routeOf(placed, layout, ledger);
  const { cells, words, under } = payloadOf(placed, k);
  const traffic = entry.kind === 'message' ? entry.traffic : null;
  const part = traffic?.part ?? 0.5;
  const done = along(way, part, (entry.route.isClients ? LEFT / 2 : LEFT) * k);
  const tip = done.at(-1) ?? { x: 0, y: 0 };
  const sign = signAt(placed, { tip, isThere: part === 1 }, layout);
  const look = lookOf(entry);
  const stands = look === 'heldLink' || traffic?.state === 'held' || traffic?.state === 'waits';
  return {
    key: entry.key,
    message: traffic?.message.id ?? null,
    way,
    done: traffic === null ? [] : done,
    look,
    cells,
    words,
    under,
    slips: look === 'records' ? metadataUpdatesAt(placed, sign, k) : null,
    bars: stands ? sign : null,
    lost: traffic?.state === 'lost' ? sign : null,
    gap: traffic === null ? sign : null,
    box: boxOf(placed, layout.phone ? sign : tip, layout),
    reach: traffic === null ? [] : hitAreaOf(placed, sign, layout),
    label: sentenceOf(entry, nowMs),
  };
}

/** So far inside the stage that its ring is whole. */
function boxOf({ port, y, form }: Placed, tip: Point, { corridor, scale: k }: KafkaLayout): Box {
  if (port === null)
    return { x: Math.max(4 * k, tip.x - 10 * k), y: tip.y - 9 * k, width: 20 * k, height: 18 * k };
  const height = (form === 'tall' ? 24 : 13) * k;
  const x = corridor.from - 4 * k;
  return { x, y: y - height / 2, width: corridor.to - corridor.from, height };
}

const LINK_LOOKS = { cut: 'cut', held: 'heldLink', open: 'slow' } as const;

function lookOf(entry: Entry): MessagePathMark['look'] {
  if (entry.kind === 'link') return LINK_LOOKS[entry.state.link.state];
  const { message } = entry.traffic;
  if (message.kind === 'Metadata') return 'records';
  if (isRejection(message)) return 'refusal';
  return message.kind.endsWith('Reply') ? 'reply' : 'request';
}
