import type { Internal } from '../../../../core/internals';
import type { MessageSummary } from '../../../../core/message-summary';
import { brokerOf, type MessageView } from '../../../../core/view';
import { nodeNamed, quoted, series } from '../../../../i18n/words';
import { labelText } from '../../../../models/kafka/narration/message-label';
import type { Moment } from '../../../run/moment';
import type { Flight, Motion } from '../../../run/motion';
import { between, clamp, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import { cellBox, type Columns } from './columns';
import { centerOf, labelSize, type Label, type Line, type Tone } from './labels';
import { cellText, type Cell } from './lanes';
import { laneOf, type StageLayout } from './layout';
import type { View } from './replicas';
import { arrowOf, pointOn, routeOf, type Arrow, type Curve, type Trip } from './routes';
import { labelPadding } from './watermarks';

/** A message on its path: a labelled pill, or the records that it carries with a label beside them. */
export interface FlightMark {
  readonly id: number;
  readonly kind: string;
  readonly arrow: Arrow;
  readonly tone: Tone;
  readonly label: Label;
  /** The first record, and how many there are. */
  readonly cargo: (Cell & { readonly count: number; readonly committed: boolean }) | null;
}

/** A message starts this far along its path, so that a still shows it on the way in the frame that sends it. */
const HEAD_START = 0.34;
/** A pill stops short of the arrowhead. */
const PILL_END = 0.66;

export interface Traffic {
  readonly moment: Moment;
  readonly motion: Motion;
  /** The state that is shown. */
  readonly view: View;
  readonly layout: StageLayout;
  readonly columns: Columns;
}

/** Whether a message matters now. Background traffic does only with its internals, or if something happens to it. */
export function isDrawn(flight: Flight, view: View, internals: readonly Internal[]): boolean {
  const { kind, saying, to, id } = flight.message;
  if (kind === 'Metadata') return internals.includes('metadataLog');
  if (saying.says === 'alive' || saying.says === 'ok') return internals.includes('sessions');
  if (saying.says !== 'reply' || saying.count > 0 || flight.held || flight.lost || id < 0)
    return true;
  const known = typeof to === 'number' ? brokerOf(view, to)?.highWatermark : undefined;
  return saying.highWatermark !== known || internals.includes('fetchTimers');
}

export function tripOf(message: MessageView, view: View): Trip {
  const { from, to, kind, saying, records } = message;
  const isFetchReply = kind === 'FetchReply';
  const owner = view.brokers.find(({ brokerId }) =>
    isFetchReply || from === 'client' ? brokerId === to : brokerId === from,
  );
  const named = 'offset' in saying ? saying.offset : null;
  return {
    from,
    to,
    offset: named ?? records[0]?.offset ?? owner?.log.endOffset ?? 0,
    client: kind.startsWith('Produce') ? 'producer' : 'consumer',
    fromPin: isFetchReply,
  };
}

export function flightMarks(traffic: Traffic): readonly FlightMark[] {
  const { motion, view, layout } = traffic;
  // Messages that are held up on one path are drawn as one.
  const groups = new Map<string, Flight[]>();
  for (const flight of motion.flights) {
    if (!isDrawn(flight, view, layout.internals) || isBounce(flight)) continue;
    const { id, kind, from, to } = flight.message;
    const key = flight.held || kind === 'Metadata' ? `${kind} ${from} ${to}` : `${id}`;
    groups.set(key, [...(groups.get(key) ?? []), flight]);
  }
  return [...groups.values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [flightMark(first, others.length + 1, traffic)],
  );
}

/** Whether a flight is drawn as a rejection instead. A lost connection is a failure that nobody decided. */
export function isBounce({ rejection, lost }: Flight): boolean {
  return rejection !== null && rejection.error !== 'CONNECTION_LOST' && !lost;
}

/** How far along its path a flight is drawn, if it ends at `end`. */
function shareOf({ message, progress }: Flight, { moment, motion }: Traffic, end: number): number {
  const isKnown = moment.before?.view.messages.some(({ id }) => id === message.id) ?? true;
  const isSentNow = message.id >= 0 && message.sentMs === moment.frame.view.nowMs;
  const launch = isKnown ? 1 : isSentNow ? motion.change : Math.min(1, progress * 3);
  return between({ from: HEAD_START * launch, to: end }, progress);
}

function flightMark(flight: Flight, count: number, traffic: Traffic): FlightMark {
  const { view, layout, columns } = traffic;
  const { message, held, lost } = flight;
  const { id, kind, saying, from, to, records } = message;
  const trip = tripOf(message, view);
  const curve = routeOf(trip, layout, columns);
  const [record] = kind === 'ProduceReply' ? [] : records;
  const isFailure = lost || saying.says === 'error';
  const tone = isFailure ? 'bad' : held ? 'warn' : saying.says === 'appended' ? 'ok' : 'ink';
  const state = lost ? t().lost : !held ? null : count > 1 ? t().heldMany(count) : t().held;
  const lines: Line[] = [
    ...wordsOf(message, traffic).map((text, index) => ({ text, tone, bold: index === 0 }) as const),
    ...(state === null ? [] : [{ text: state, tone, bold: true } as const]),
  ];
  const size = labelSize(lines, { padding: labelPadding(layout) + 3 });
  const tooltip = t().message(kind, nodeNamed(from), nodeNamed(to), labelText(saying));
  const label = {
    key: `${id}`,
    testId: 'message-label',
    lines,
    tone,
    look: 'message',
    tooltip,
  } as const;
  const mark = { id, kind, arrow: arrowOf(curve), tone } as const;
  if (record === undefined) {
    const box = around(pointOn(curve, shareOf(flight, traffic, PILL_END)), size, layout);
    return { ...mark, label: { ...label, box }, cargo: null };
  }

  const lane = laneOf(layout, to);
  const slot = lane === undefined ? null : cellBox(columns, lane, trip.offset);
  const path: Curve = slot === null ? curve : [curve[0], curve[1], curve[2], centerOf(slot)];
  // A record that cannot land yet stays clear of its slot.
  const end = slot === null || held || lost ? PILL_END : 1;
  const center = pointOn(path, shareOf(flight, traffic, end));
  const box = around(center, { width: columns.cellWidth, height: columns.cellHeight }, layout);
  const fitsRight = rightOf(box) + 10 + size.width < layout.width;
  const labelX = fitsRight ? rightOf(box) + 10 + size.width / 2 : box.x - 6 - size.width / 2;
  return {
    ...mark,
    label: { ...label, box: around({ x: labelX, y: center.y }, size, layout) },
    cargo: {
      box,
      ...cellText(record.value, { box }),
      epoch: record.leaderEpoch,
      startsEpoch: false,
      count: 'count' in saying ? saying.count : records.length,
      committed: to === 'client',
    },
  };
}

/** A box around a point, kept on the stage and off the cards at its sides. */
function around({ x, y }: Point, size: Pick<Box, 'width' | 'height'>, layout: StageLayout): Box {
  const right =
    layout.stacked || layout.controller === null ? layout.width : layout.controller.x - 16;
  return {
    ...size,
    x: clamp(x - size.width / 2, { min: 2, max: right - size.width - 2 }),
    y: clamp(y - size.height / 2, { min: 2, max: layout.height - size.height - 2 }),
  };
}

/** The lines of a message's label. */
function wordsOf(message: MessageView, { view, layout }: Traffic): readonly string[] {
  const { kind, saying, records } = message;
  const isDetailed = layout.internals.includes('fetchTimers');
  const batch = 'count' in saying && saying.count > 1 ? [t().recordCount(saying.count)] : [];
  switch (saying.says) {
    case 'fetchFrom': {
      const showsEpoch = isDetailed || saying.leaderEpoch !== view.partition.leaderEpoch;
      return [
        t().fetch(saying.offset),
        ...(showsEpoch ? [t().leaderEpoch(saying.leaderEpoch)] : []),
      ];
    }
    case 'reply': {
      const watermark = saying.highWatermark < 0 ? [] : [t().highWatermark(saying.highWatermark)];
      if (saying.count > 0) return [t().fetchResponse, ...batch, ...(isDetailed ? watermark : [])];
      return [t().emptyFetchResponse, ...(view.capabilities.network ? watermark : [])];
    }
    case 'diverging':
      return [t().fetchResponse, t().diverges(saying.offset)];
    case 'records':
      return [t().produce, ...batch];
    case 'appended': {
      const values = quoted(records.map(({ value }) => value));
      return [saying.offset === null ? t().acknowledged : t().appended(values, saying.offset)];
    }
    case 'proposedIsr':
      return [t().alterPartition(series(saying.isr))];
    case 'registeredIsr':
      return [t().isrAccepted(series(saying.isr))];
    case 'readFrom':
      return [t().read(saying.offset)];
    case 'metadata':
      return [t().metadata(saying.end - 1)];
    case 'error':
      return [saying.error === 'CONNECTION_LOST' ? t().connectionLost : saying.error];
    default:
      return otherWords(kind, saying);
  }
}

function otherWords(kind: string, saying: MessageSummary): readonly string[] {
  if (saying.says === 'ask') return [saying.api];
  if (saying.says === 'answer') return [t().response];
  const api = kind.replace(/Reply$/, '');
  const name = api === kind ? api : t().responseTo(api);
  return ['alive', 'ok', 'register'].includes(saying.says) ? [name] : [name, labelText(saying)];
}
