/**
 * Every request but a fetch is one object that travels to its receiver and returns as the response. It stops only at a few
 * places, and each of those gives way to text:
 *
 *     sender |[sent]  [held](x)        [bounced]  [arrived]| receiver
 */
import { interpolateObject } from 'd3';
import { stateOf } from '#engine/playback/route';
import { rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { endsOf, errorIn, isResponse, type Flight } from '#core/flight';
import type { Selection } from '#core/model';
import { topicOfMessage } from '#core/subject';
import type { MessageView } from '#core/view';
import { series } from '#i18n/words';
import { batchOf, type Batch } from './batch';
import { controllerGate, placedGate, type Placed } from './checks';
import { valuesText } from './clients';
import { cellBox } from './columns';
import { isAbout, type Emphasis } from './emphasis';
import { boxAt, square, type Size } from './free-space';
import { clientGate, otherRows, portOf, slotOf, type Backdrop, type Port } from './backdrop';
import {
  centerOf,
  epochText,
  LINE_HEIGHT,
  widthOf,
  type Line,
  type Text,
  type Tone,
} from './labels';
import { laneOf } from './layout';
import type { LinkMark } from './links';
import { clientOf, describeFlight, selectionOf, toneOf, wordsOf } from './message-words';
import type { View } from './replicas';
import type { Tweened } from './tween';

/** What a message looks like, around the origin. */
export interface RequestShape extends Size {
  /** Records travel as themselves, and a producer's response as its sign. What needs no words is a small envelope. */
  readonly form: 'card' | 'records' | 'sign' | 'envelope';
  readonly batch: Batch | null;
  readonly texts: readonly Text[];
}

export interface RequestMark extends RequestShape, Point, Tweened<Point & { scale: number }> {
  readonly key: string;
  readonly state: Flight['state'];
  readonly tone: Tone;
  readonly scale: number;
  readonly angle: number;
  readonly selection: Selection | null;
  readonly description: string;
}

export const ENVELOPE: RequestShape = {
  form: 'envelope',
  width: 22,
  height: 16,
  batch: null,
  texts: [],
};
/** More than this would bury the picture. */
const REQUESTS_MAX = 10;
/** How far a rejected request bounces back, at once and by the time that its response has arrived. */
const BOUNCE = { first: 52, last: 70 };

export function shapeOf(
  flight: Flight,
  look: { view: View; emphasis: Emphasis; size: number; isShort?: boolean },
): RequestShape {
  const { message, check } = flight;
  const {
    view,
    emphasis: { coloursEpochs },
    size,
  } = look;
  const epoch = coloursEpochs ? (message.requestLeaderEpoch ?? null) : null;
  const epochSize = size > 34 ? 19 : 15;
  const beside = epoch === null ? 0 : epochSize * 1.5 + 5;
  const stamped = (width: number): Text[] =>
    epoch === null ? [] : [epochText(epoch, { x: width / 2 - beside / 2 - 2, y: 0 }, epochSize)];
  if (message.kind === 'ProduceReply' && check === null)
    return { ...ENVELOPE, form: 'sign', ...square(Math.min(30, size - 4)) };
  const batch = batchOf(message, look, flight.count);
  if (batch !== null) {
    const frame = epoch === null ? 0 : 8;
    const width = batch.box.width + beside + frame;
    return {
      form: epoch === null ? 'records' : 'card',
      width,
      height: size + frame,
      batch: { ...batch, box: { ...batch.box, x: (frame - width) / 2 } },
      texts: stamped(width),
    };
  }
  // In the cluster view, a follower still visibly asks.
  if (message.kind === 'Fetch')
    return {
      ...ENVELOPE,
      form: 'card',
      height: 22,
      texts: [{ text: '?', x: 0, y: 0, anchor: 'middle', bold: true }],
    };
  if (/Metadata|Heartbeat|Fetch/.test(message.kind)) return ENVELOPE;
  const asked = message.handling?.request ?? message.summary;
  const all: Line[][] =
    asked.says === 'proposedIsr'
      ? [
          [{ text: 'AlterPartition', bold: true }],
          [
            { text: 'ISR', tone: 'ink2' },
            { text: series(asked.isr), shape: 'brokers' },
          ],
        ]
      : wordsOf(message, look.emphasis, view).map((text, index) => [{ text, bold: index === 0 }]);
  const lines =
    look.isShort !== true ? all : asked.says === 'proposedIsr' ? all.slice(1) : all.slice(0, 1);
  const width =
    Math.max(...lines.map((line) => line.reduce((sum, each) => sum + widthOf(each) + 6, 10))) +
    beside;
  const texts = lines.flatMap((line, index) =>
    line.map((each, place) => ({
      ...each,
      x: 8 - width / 2 + line.slice(0, place).reduce((sum, one) => sum + widthOf(one) + 6, 0),
      y: (index - (lines.length - 1) / 2) * (LINE_HEIGHT + 2),
    })),
  );
  return {
    form: 'card',
    width,
    height: Math.max(beside + 3, lines.length * (LINE_HEIGHT + 2) + (size > 34 ? 11 : 6)),
    batch: null,
    texts: [...texts, ...stamped(width)],
  };
}

/** The requests that are drawn, the most important first. Of those that pile up at one fault, the first stands for all. */
export function chosenRequests(flights: readonly Flight[], emphasis: Emphasis): readonly Flight[] {
  const piles = new Set<string>();
  const rankOf = ({ message, check }: Flight): number =>
    message.id === emphasis.selected ? 0 : check !== null ? 1 : message.kind === 'Metadata' ? 3 : 2;
  return flights
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .filter(({ message, state }) => {
      if (message.id === emphasis.selected) return true;
      const isOfController = message.from === 'controller' || message.to === 'controller';
      if (emphasis.isOutcome && isOfController && !isAbout(emphasis, topicOfMessage(message)))
        return false;
      if (state !== 'held') return true;
      const isAside =
        topicOfMessage(message) === 'heartbeats' ||
        (message.kind === 'Metadata' && !isAbout(emphasis, 'metadata', 'controller'));
      if (isAside && emphasis.use === 'lesson' && !emphasis.isComplete) return false;
      return piles.size < piles.add(`${message.kind} ${message.from} ${message.to}`).size;
    })
    .slice(0, REQUESTS_MAX);
}

/** The middle of something that waits at a port. */
function beside({ x, y, facing }: Port, { width, height }: Size, gap = 9): Point {
  return { x: x + facing.x * (width / 2 + gap), y: y + facing.y * (height / 2 + gap - 3) };
}

function towards(from: Point, to: Point, distance: number): Point {
  const share = Math.min(1, distance / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y)));
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** The record that a response to a producer is about. */
function storedAt(
  { from, summary, handling }: MessageView,
  { layout, columns }: Backdrop,
): Box | null {
  const lane = laneOf(layout, from);
  const offset = summary.says === 'appended' ? summary.offset : (handling?.appendedAt ?? null);
  return lane === undefined || offset === null ? null : cellBox(columns, lane, offset);
}

/** Records go into the log, and their acknowledgement to their own row of the producer's card. */
function destinationOf(message: MessageView, port: Port, backdrop: Backdrop): Point {
  const lane = laneOf(backdrop.layout, message.to);
  if (message.kind === 'Produce' && lane !== undefined) return centerOf(slotOf(lane, backdrop));
  const values = valuesText(message.records.map(({ value }) => value));
  const rows =
    message.kind === 'ProduceReply'
      ? backdrop.cards.find(({ name }) => name === 'producer')?.rows
      : [];
  const row = rows?.findLast(({ texts }) => `${texts[0]?.text} `.startsWith(`${values} `));
  return row
    ? { x: rightOf(row.box) - 12, y: row.box.y + LINE_HEIGHT / 2 }
    : { x: port.x - (lane ? 30 : 0), y: port.y };
}

export function requestsOf(
  flights: readonly Flight[],
  links: readonly LinkMark[],
  backdrop: Backdrop,
): readonly Placed<RequestMark>[] {
  return chosenRequests(flights, backdrop.emphasis).flatMap(
    (flight) => requestOf(flight, links, backdrop) ?? [],
  );
}

function requestOf(
  flight: Flight,
  links: readonly LinkMark[],
  backdrop: Backdrop,
): Placed<RequestMark> | null {
  const { view, layout, emphasis, space, slots } = backdrop;
  const { key, message, state, progress, check } = flight;
  const { from, to } = message;
  const client = clientOf(message, view);
  const [start, end] = [
    portOf({ end: from, peer: to, client }, backdrop),
    portOf({ end: to, peer: from, client }, backdrop),
  ];
  const home = isResponse(message) ? end : start;
  const receiver = laneOf(layout, endsOf(message).receiver);
  const wanted = receiver && { ...clientGate(receiver, backdrop), size: layout.cellSize - 8 };
  const gate =
    wanted === undefined
      ? controllerGate(backdrop)
      : check === null
        ? wanted
        : placedGate(wanted, backdrop);
  const look = { view, emphasis, size: Math.min(layout.cellSize - 4, layout.spacious ? 42 : 30) };
  const shape = shapeOf(flight, look);
  const record = storedAt(message, backdrop);
  const isBounced =
    typeof check?.error === 'string' && !['checking', 'checked', 'lost'].includes(state);
  const sign = links.find(
    (link) =>
      link.state !== 'open' && [link.from, link.to].every((each) => each === from || each === to),
  );

  const placeOf = (size: Size): Point => {
    const first = record === null ? beside(start, size) : { x: centerOf(record).x, y: record.y };
    const last = beside(end, size);
    if (isBounced) {
      const distance =
        BOUNCE.first + (BOUNCE.last - BOUNCE.first) * (state === 'held' ? 0 : progress);
      if (gate.facing.y > 0) return beside({ ...gate, x: gate.x - distance }, size, 22);
      return layout.stacked || receiver
        ? beside(gate, size, gate.facing.y === 0 ? distance / 2 : 9)
        : towards(
            beside(gate, size),
            beside(home, size),
            gate.x - home.x < 190 ? distance / 2 : distance,
          );
    }
    if (check !== null && !isResponse(message)) return beside(gate, size);
    if (sign !== undefined && (state === 'held' || state === 'lost'))
      return from === 'controller' || (from === 'client' && !layout.stacked)
        ? towards(sign, start, size.width / 2 + 14)
        : beside({ ...sign, facing: { x: -1, y: 0 } }, size, 16);
    return interpolateObject(
      first,
      last,
    )(state === 'held' && stateOf(view, to) === 'paused' ? 1 : progress);
  };
  // A tilted corner, and the sign on it, stand out.
  const margin = ({ form }: RequestShape): number =>
    form === 'envelope' || form === 'sign' || toneOf(flight) === 'ink' ? 4 : 12;
  const formOf = (each: RequestShape) => ({
    shape: each,
    box: boxAt(placeOf(each), {
      width: each.width + margin(each),
      height: each.height + margin(each),
    }),
  });
  const forms = [shape, shapeOf(flight, { ...look, isShort: true })].map(formOf);
  const placed =
    state === 'delivered'
      ? { shape, box: boxAt(destinationOf(message, end, backdrop), shape) }
      : (space.place(forms, {
          reach: 70,
          avoids: [
            ...slots,
            ...(progress % 1 === 0 || state !== 'moving' ? otherRows(message, backdrop) : []),
          ],
        }) ??
        space.place(forms, { reach: 160, avoids: slots }) ??
        space.place([...forms, formOf(ENVELOPE)], { reach: 240 }));
  if (placed === null) return null;
  const origin =
    record === null
      ? destinationOf({ ...message, kind: '', to: from }, start, backdrop)
      : centerOf(record);
  const isToClient = endsOf(message).requester === 'client';
  return {
    flight,
    box: placed.box,
    gate,
    atGate: boxAt(beside(gate, shape), shape),
    mark: {
      ...placed.shape,
      ...centerOf(placed.box),
      key,
      state,
      tone: toneOf(flight),
      scale: state === 'delivered' && shape.form === 'card' && shape.batch === null ? 0.6 : 1,
      angle: isBounced && errorIn(message) !== null ? -Math.min(12, 900 / shape.width) : 0,
      selection: selectionOf(flight),
      description: describeFlight(flight, view),
      enters: { ...origin, scale: 0.4 },
      ...(isToClient && !layout.stacked && check === null && { bend: { x: 0, y: -0.13 } }),
    },
  };
}
