/**
 * Labels for requests. An error gets a label unless a comparison names it. A request without text of its own gets one while it is
 * the subject.
 */
import { greatest, least, sort } from 'd3';
import { endsOf, errorIn, isFetch } from '#core/flight';
import {
  bottomOf,
  boxAt,
  grow,
  middleOf,
  rightOf,
  type Box,
  type Size,
} from '../../../ui/layout/geometry';
import t from '#texts/traffic';
import type { Backdrop } from './backdrop';
import { errorLines, type Placed } from './checks';
import { isStoryStep } from './emphasis';
import { fetchOffset } from './fetch-wires';
import { centerOf, intersects, LINE_HEIGHT, widthOf, type Label } from './labels';
import { faultWords, isOnSubject, toneOf, wordsOf } from './message-words';
import type { Room, Words } from './room';
import type { Rooms } from './rooms';

type Named = Omit<Placed, 'gate'>;

export interface MessageWords extends Words, Pick<Label, 'key' | 'testId' | 'tooltip' | 'look'> {
  readonly request: Named;
}

/** A label further than this from its request has no line to it. */
const LINE_MAX = 230;
/** The length of the consumer's wire that stays visible between its waiting fetch and the fetch's label. */
const WIRE_STUB = 10;

export function messageWords(
  requests: readonly Named[],
  { view, emphasis }: Pick<Backdrop, 'view' | 'emphasis'>,
  /** False if a rejection's comparison did not fit, so that a label has to name the error. */
  hasComparison = true,
): readonly MessageWords[] {
  const { isFocused, isLeadIn, isComplete, selected } = emphasis;
  // A generated step has the highlights of all of its events, but labels only the requests of its first highlight.
  const main = isStoryStep(emphasis)
    ? { ...emphasis, highlights: emphasis.highlights.slice(0, 1) }
    : emphasis;
  const said = new Set<string>();
  // Of several messages with the same text, only the first in this order gets a label.
  return sort(
    requests,
    ({ flight }) => flight.check === null,
    ({ flight }) => flight.state === 'waiting',
    ({ mark }) => mark.counted,
    ({ box }) => -box.x,
  ).flatMap((request): MessageWords | [] => {
    const { flight, mark } = request;
    const { key, message, state, check } = flight;
    const error =
      check === null && isFetch(message) ? null : (errorIn(message) ?? check?.error ?? null);
    const tells = message.summary.says === 'diverging' || message.summary.says === 'readReplica';
    const isNamed =
      isLeadIn ||
      tells ||
      message.id === selected ||
      (isFocused &&
        ((isOnSubject(flight, main) && (state !== 'held' || emphasis.isNamed)) ||
          (isComplete && state !== 'waiting')));
    if (
      state === 'delivered' ||
      state === 'checking' ||
      (check?.comparison && (hasComparison || error === null))
    )
      return [];
    if (error === null && (!isNamed || mark.form === 'card')) return [];
    const words =
      state === 'waiting'
        ? [t().fetchWaits]
        : [...wordsOf(message, emphasis, view), ...faultWords(flight, view)];
    const wordings =
      error === null
        ? [words, words.slice(0, 1)]
        : [Infinity, 170, 125, 80].map((room) => errorLines(error, room));
    if (said.size === said.add(String(wordings[0])).size && message.id !== selected) return [];
    return {
      request,
      key: `${key} ${wordings[0]?.[0]}`,
      testId: error === null ? 'message-label' : 'rejection-error',
      look: 'note',
      tone: toneOf(flight),
      wordings,
      tooltip: mark.description,
    };
  });
}

/** The places to try for a request's label, the nearest first. A rejection's label prefers the row of the rejecting broker. */
function roomsFor({ flight, box }: Named, rooms: Rooms): readonly Room[] {
  const ends = Object.values(endsOf(flight.message));
  const inRows = ends.flatMap((end) => {
    const row = rooms.row(end);
    return row === undefined ? [] : [row.verdict ?? [], row.progress ?? [], row.note].flat();
  });
  const beside = ends.includes('controller')
    ? [rooms.comparison, rooms.sessions]
    : ends.includes('client')
      ? [rooms.clients]
      : [];
  const verdict = flight.check?.error ? rooms.row(endsOf(flight.message).receiver) : undefined;
  return [
    ...(verdict ? [verdict.verdict ?? verdict.note] : []),
    ...sort([...inRows, ...beside], (room) => gapBetween(room.box, box)),
    rooms.comparison,
  ];
}

function gapBetween(one: Box, other: Box): number {
  return Math.hypot(
    Math.max(0, one.x - rightOf(other), other.x - rightOf(one)),
    Math.max(0, one.y - bottomOf(other), other.y - bottomOf(one)),
  );
}

/**
 * Places the requests' labels. A label moves to a more distant place before it is shortened, because a caption may refer to its
 * text.
 */
export function messageLabels(all: readonly MessageWords[], rooms: Rooms): readonly Label[] {
  return all.flatMap(({ request, wordings, ...label }): Label | [] => {
    const places = roomsFor(request, rooms);
    const tries = label.testId === 'rejection-error' ? [wordings] : wordings.map((each) => [each]);
    for (const each of tries)
      for (const room of places) {
        const side = room.isColumn ? undefined : request.box.x < room.box.x ? 'left' : 'right';
        const placed = room.label({ tone: label.tone, wordings: each }, side);
        if (placed === null) continue;
        const isNear =
          label.testId !== 'rejection-error' && gapBetween(placed.box, request.box) <= LINE_MAX;
        // The key includes the place, so a label that changes its place fades instead of crossing the stage.
        const key = `${label.key} ${room.name}`;
        return { ...label, ...placed, key, ...(isNear && { owner: centerOf(request.box) }) };
      }
    return [];
  });
}

/**
 * Grey labels for waiting fetches and a metadata update, shown at rest in free play, where no lesson has explained those marks. A
 * label that would overlap a box in `taken` is left out.
 */
export function quietLabels(
  messages: readonly Named[],
  taken: readonly Box[],
  backdrop: Backdrop,
): readonly Label[] {
  const { layout, emphasis } = backdrop;
  if (!emphasis.isFocused || emphasis.use !== 'free play') return [];
  const shown = messages.filter(
    ({ mark, flight }) => mark.counted === 0 && flight.state !== 'delivered',
  );
  const named = (key: string, texts: readonly string[], boxOf: (size: Size) => Box, room: Box) =>
    texts
      .map((text): Label => ({
        key: `${key} ${text}`,
        testId: 'quiet-label',
        tone: 'ink2',
        tooltip: text,
        look: key === 'reader' ? 'plate' : 'plain',
        box: boxOf({ width: widthOf({ text }) + 8, height: LINE_HEIGHT }),
        lines: [{ text, tone: 'ink2' }],
      }))
      .filter(({ box }) => box.x >= room.x && rightOf(box) <= rightOf(room))
      .filter(({ box }) => !taken.some((other) => intersects(other, box)))
      .slice(0, 1);

  const fetches = layout.lanes.flatMap((lane) =>
    (['progress', 'reader'] as const).flatMap((name) => {
      const band = lane[name];
      const own = shown.filter(
        ({ box }) => band && intersects({ ...band, y: middleOf(band), height: 1 }, box),
      );
      const last = greatest(own, ({ box }) => box.x)?.box;
      if (last === undefined || own.some(({ flight }) => flight.state !== 'waiting')) return [];
      const text = name === 'reader' ? t().consumerWaits : t().waitingFetches(own.length);
      const offsets = new Set(own.map(({ flight }) => fetchOffset(flight, backdrop)));
      const full = offsets.size === 1 ? [...offsets].map((each) => t().waitsFor(text, each)) : [];
      const boxOf = (size: Size): Box => ({
        ...boxAt(centerOf(last), size),
        x: name === 'reader' ? last.x - WIRE_STUB - size.width : rightOf(last),
      });
      const room = { ...lane.box, width: layout.epochX - lane.box.x };
      return named(name, [...full, text], boxOf, grow(room, -WIRE_STUB)).map((label) => ({
        ...label,
        key: `${label.key} ${lane.brokerId}`,
      }));
    }),
  );
  const updates = shown.filter(({ flight }) => flight.message.kind === 'Metadata');
  const first = layout.stacked ? undefined : least(updates, ({ box }) => box.y)?.box;
  if (first === undefined) return fetches;
  const above = (size: Size): Box => ({ ...size, x: first.x - 2, y: first.y - size.height - 2 });
  return [...fetches, ...named('metadata', [t().metadataWord], above, { ...layout, x: 0, y: 0 })];
}
