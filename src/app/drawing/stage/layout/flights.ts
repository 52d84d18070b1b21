import type { Internal } from '../../../../core/internals';
import type { MessageSummary } from '../../../../core/message-summary';
import type { MessageView } from '../../../../core/view';
import { nodeNamed, quoted, series } from '../../../../i18n/words';
import { labelText } from '../../../../models/kafka/narration/message-label';
import type { FrameData } from '../../../../worker/protocol';
import type { Moment } from '../../../run/moment';
import type { Flight, Motion } from '../../../run/motion';
import { clamp, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import { between } from './between';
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

  readonly arrow: Arrow;
  readonly tone: Tone;
  /** Null for a record that needs no words. */
  readonly label: Label | null;
  readonly description: string;
  /** The first record; a batch is a stack. */
  readonly cargo: (Cell & { readonly stacked: boolean; readonly committed: boolean }) | null;
}

/** A message starts this far along its path, so that a still shows it on the way in the frame that sends it. */
const HEAD_START = 0.4;
/** A producer's record starts right beside its card. */
const PRODUCE_HEAD_START = 0.12;
/** A pill stops short of the arrowhead. */
const PILL_END = 0.58;

export interface Traffic {
  readonly moment: Moment;
  readonly motion: Motion;
  /** The state that is shown. */
  readonly view: View;
  readonly layout: StageLayout;
  readonly columns: Columns;
}

/** Heartbeats and metadata are drawn only with their internals. */
function isDrawn({ kind, summary }: MessageView, internals: readonly Internal[]): boolean {
  if (kind.includes('Metadata')) return internals.includes('metadataLog');
  return (summary.says !== 'alive' && summary.says !== 'ok') || internals.includes('sessions');
}

/** The messages whose arrival caused the frame. A still keeps them, so that it shows why the state has changed. */
function arrivalsOf({ moment, motion }: Traffic): readonly Flight[] {
  if (motion.change < 1 || moment.frame.event.type === 'LogTruncated') return [];
  return (moment.frame.transition.phases.at(-1)?.flights ?? []).filter(
    ({ message, progress, lost, rejection }) =>
      (progress === 1 || lost) &&
      rejection === null &&
      motion.flights.every((other) => other.message.id !== message.id),
  );
}

export function tripOf(message: MessageView, view: View): Trip {
  const { from, to, kind, summary, records } = message;
  const isFetchReply = kind === 'FetchReply';
  const owner = view.brokers.find(({ brokerId }) =>
    isFetchReply || from === 'client' ? brokerId === to : brokerId === from,
  );
  const isProducers =
    kind.startsWith('Produce') ||
    view.clients?.producers.some(({ name }) => name === message.client) === true;
  const named = 'offset' in summary && summary.says !== 'diverging' ? summary.offset : null;
  return {
    from,
    to,
    offset: named ?? records[0]?.offset ?? owner?.log.endOffset ?? 0,
    client: isProducers ? 'producer' : 'consumer',
    fromPin: summary.says === 'reply',
  };
}

/** The marks of all flights but those that `isRejected`, which are part of a rejection's picture. */
export function flightMarks(
  traffic: Traffic,
  isRejected: (request: MessageView) => boolean,
): readonly FlightMark[] {
  const { moment, motion, layout } = traffic;
  const arrivals = arrivalsOf(traffic);
  // Messages that are held up on one path are drawn as one.
  const groups = new Map<string, Flight[]>();
  for (const flight of [...arrivals, ...motion.flights]) {
    if (!isDrawn(flight.message, layout.internals) || isBounce(flight, moment.frame)) continue;
    if (flight.progress === 1 && isRejected(flight.message)) continue;
    const { id, kind, from, to } = flight.message;
    const key = flight.held || kind === 'Metadata' ? `${kind} ${from} ${to}` : `${id}`;
    groups.set(key, [...(groups.get(key) ?? []), flight]);
  }
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const mark = flightMark(first, others.length + 1, traffic);
    // The records are in the log by now, so only their path is left.
    return arrivals.includes(first) && mark.label === null && !first.lost
      ? { ...mark, cargo: null }
      : mark;
  });
}

/** Whether a flight is drawn as a rejection. An error about records that were appended is an ordinary response. */
export function isBounce(
  { rejection, lost, message }: Flight,
  { produceRequests }: FrameData,
): boolean {
  if (rejection === null || lost) return false;
  if (message.kind !== 'ProduceReply') return true;
  const produce = produceRequests.promises.findLast(
    ({ values, broker }) =>
      message.client === undefined &&
      values[0] === message.records[0]?.value &&
      (broker ?? message.from) === message.from,
  );
  return produce?.batch === undefined && !/TIMED_OUT|AFTER_APPEND/.test(rejection.error);
}

/** How far along its path a flight is drawn, if it ends at `end`. */
function shareOf({ message, progress }: Flight, { moment, motion }: Traffic, end: number): number {
  const isKnown = moment.before?.view.messages.some(({ id }) => id === message.id) ?? true;
  const isSentNow = message.id >= 0 && message.sentMs === moment.frame.view.nowMs;
  const launch = isKnown ? 1 : isSentNow ? motion.change : Math.min(1, progress * 3);
  const start = message.kind === 'Produce' ? PRODUCE_HEAD_START : HEAD_START;
  return between({ from: start * launch, to: end }, progress);
}

function flightMark(flight: Flight, count: number, traffic: Traffic): FlightMark {
  const { view, layout, columns } = traffic;
  const { message, held, lost } = flight;
  const { id, kind, summary, from, to, records } = message;
  const trip = tripOf(message, view);
  const curve = routeOf(trip, layout, columns);
  const [record] = kind === 'ProduceReply' ? [] : records;
  const isFailure = lost || summary.says === 'error';
  const tone = isFailure ? 'bad' : held ? 'warn' : summary.says === 'appended' ? 'ok' : 'ink';
  const state = lost ? t().lost : !held ? null : count > 1 ? t().heldMany(count) : t().held;
  const lines: Line[] = [
    ...wordsOf(message, traffic).map((text, index) => ({ text, tone, bold: index === 0 }) as const),
    ...(state === null ? [] : [{ text: state, tone, bold: true } as const]),
  ];
  const size = labelSize(lines, { padding: labelPadding(layout) + 3 });
  const tooltip = t().message(kind, nodeNamed(from), nodeNamed(to), labelText(summary));
  const label = {
    key: `${id}`,
    testId: 'message-label',
    lines,
    tone,
    look: 'message',
    tooltip,
  } as const;
  const mark = { id, arrow: arrowOf(curve), tone, description: tooltip } as const;
  if (record === undefined) {
    const box = around(pointOn(curve, shareOf(flight, traffic, PILL_END)), size, layout);
    return { ...mark, label: { ...label, box }, cargo: null };
  }

  const lane = laneOf(layout, to);
  const slot = lane === undefined ? null : cellBox(columns, lane, trip.offset);
  const path: Curve = slot === null ? curve : [curve[0], curve[1], curve[2], centerOf(slot)];
  // A record that cannot land yet stays clear of its slot.
  const end = slot === null || held || lost ? PILL_END : 1;
  const share = shareOf(flight, traffic, end);
  const center = pointOn(path, share);
  const box = around(center, { width: columns.cellWidth, height: columns.cellHeight }, layout);
  // A single record that leaves the producer needs no words.
  const isPlain = kind === 'Produce' && lines.length === 1;
  const fitsRight = rightOf(box) + 10 + size.width < layout.width;
  const labelX = fitsRight ? rightOf(box) + 10 + size.width / 2 : box.x - 6 - size.width / 2;
  return {
    ...mark,
    label:
      isPlain || share > 0.9
        ? null
        : { ...label, box: around({ x: labelX, y: center.y }, size, layout) },
    cargo: {
      box,
      ...cellText(record.value, { box }),
      epoch: record.leaderEpoch,
      startsEpoch: false,
      stacked: records.length > 1,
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
  const { kind, summary, records, from, to } = message;
  // A message that passes another broker's lane says whose it is.
  const passesALane =
    Math.abs((laneOf(layout, from)?.index ?? NaN) - (laneOf(layout, to)?.index ?? NaN)) > 1;
  const sender = passesALane ? [t().sentBy(nodeNamed(from))] : [];
  const receiver = passesALane ? [t().sentTo(nodeNamed(to))] : [];
  const isDetailed = layout.internals.includes('fetchTimers');
  const batch = 'count' in summary && summary.count > 1 ? [t().recordCount(summary.count)] : [];
  switch (summary.says) {
    case 'fetchFrom': {
      const showsEpoch = isDetailed || summary.leaderEpoch !== view.partition.leaderEpoch;
      return [
        t().fetch(summary.offset),
        ...(showsEpoch ? [t().leaderEpoch(summary.leaderEpoch)] : sender),
      ];
    }
    case 'reply': {
      const watermark = summary.highWatermark < 0 ? [] : [t().highWatermark(summary.highWatermark)];
      if (summary.count > 0)
        return [t().fetchResponse, ...batch, ...(isDetailed ? watermark : receiver)];
      return [t().emptyFetchResponse, ...(view.capabilities.network ? watermark : [])];
    }
    case 'diverging':
      return [t().fetchResponse, t().diverges(summary.offset)];
    case 'records':
      return [t().produce, ...batch];
    case 'appended': {
      const values = quoted(records.map(({ value }) => value));
      return [summary.offset === null ? t().acknowledged : t().appended(values, summary.offset)];
    }
    case 'proposedIsr':
      return [t().alterPartition(series(summary.isr))];
    case 'registeredIsr':
      return [t().isrAccepted(series(summary.isr))];
    case 'readFrom':
      return [t().read(summary.offset)];
    case 'metadata':
      return [t().metadata(summary.end - 1)];
    case 'error':
      return [summary.error === 'CONNECTION_LOST' ? t().connectionLost : summary.error];
    default:
      return otherWords(kind, summary);
  }
}

function otherWords(kind: string, summary: MessageSummary): readonly string[] {
  if (summary.says === 'ask') return [summary.api];
  if (summary.says === 'answer') return [t().response];
  const api = kind.replace(/Reply$/, '');
  const name = api === kind ? api : t().responseTo(api);
  return ['alive', 'ok', 'register'].includes(summary.says) ? [name] : [name, labelText(summary)];
}
