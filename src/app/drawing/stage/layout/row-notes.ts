/**
 * Chooses one note for each broker and fits it into that broker's row: beside the log if there is room, or else under it.
 * A note gets shorter, and in the end is left out, before it covers anything. Internals adds further notes where they fit.
 *
 *   [ Broker 3   a b _          (Removed from the ISR) ]
 *   [ Broker 3   a b c d e f _                         ]
 *   [                   (Removed from the ISR)         ]
 */
import type { Topic } from '../../../../core/subject';
import { series } from '../../../../i18n/words';
import { bottomOf, clamp, rightOf, type Box } from '../../../ui/layout/geometry';
import { wrapWords } from '../../../ui/layout/text';
import { brokerRecedes, isAbout, type Emphasis, type PassageEnd } from './emphasis';
import { fontOf, labelSize, RING_WIDTH, type Label, type Line } from './labels';
import type { Lane, StageLayout } from './layout';
import type { Note } from './note';
import { isFree } from './spots';
import { labelPadding } from './watermarks';

interface Rows {
  readonly layout: StageLayout;
  readonly emphasis: Emphasis;
  readonly logEnds: readonly number[];
  /** The empty slots, by the lane's index. In a still, a note on the subject takes a slot's place if it fits nowhere else. */
  readonly slots: readonly (Box | null)[];
  readonly obstacles: readonly Box[];
}

/** The room that stays free at the right of the logs while messages may pass between them. */
const TRUNK_ROOM = 40;

export function rowNotes(notes: readonly Note[], rows: Rows): readonly Label[] {
  const { layout, emphasis } = rows;
  const obstacles = [...rows.obstacles];
  return layout.lanes.flatMap((lane) => {
    const placed: Label[] = [];
    const said = new Set<Topic>();
    for (const { note, isQuiet, emphasis: own } of candidatesOnTheWay(notes, lane, emphasis)) {
      if (said.has(note.topic)) continue;
      const slot = rows.slots[lane.index] ?? null;
      const label =
        fit(note, isQuiet, lane, { ...rows, emphasis: own, obstacles }) ??
        (slot === null || isQuiet || !emphasis.isFocused || !emphasis.isAtRest
          ? null
          : fit(note, isQuiet, lane, {
              ...rows,
              emphasis: own,
              logEnds: rows.logEnds.with(lane.index, slot.x - 12),
              obstacles: obstacles.filter((box) => box !== slot),
            }));
      if (label === null) continue;
      placed.push(label);
      said.add(note.topic);
      obstacles.push(label.box);
      if (!emphasis.isComplete) break;
    }
    return placed;
  });
}

/** Between two stills, a row has only their notes, each while it is true and as that still draws it. */
function candidatesOnTheWay(
  notes: readonly Note[],
  lane: Lane,
  now: Emphasis,
): readonly { note: Note; isQuiet: boolean; emphasis: Emphasis }[] {
  const under = (emphasis: Emphasis, some: readonly Note[]) =>
    candidates(some, lane, emphasis).map((each) => ({ ...each, emphasis }));
  const [ahead, behind] = now.ends;
  if (ahead === undefined || behind === undefined) return under(now, notes);
  const isIn = ({ marks }: PassageEnd, note: Note): boolean => marks.includes(keyOf(note));
  return [
    ...under(
      ahead.emphasis,
      notes.filter((note) => isIn(ahead, note) && isSteady(note)),
    ),
    ...under(
      behind.emphasis,
      notes.filter((note) => isIn(behind, note) && !NEWS.includes(note.testId)),
    ),
  ];
}

function keyOf({ testId, brokerId }: Note): string {
  return `${testId} ${brokerId}`;
}

/** What only a still has time to say stays out of playback, or notes would come and go with every event. */
function isSteady({ lasts, testId }: Note): boolean {
  return lasts !== undefined || NEWS.includes(testId);
}

/** The notes that a row may show, the most important first. Those on the subject come in the order of its topics. */
function candidates(
  notes: readonly Note[],
  { brokerId }: Lane,
  emphasis: Emphasis,
): readonly { note: Note; isQuiet: boolean }[] {
  const { topics, isFocused, isNamed, isComplete, withheld } = emphasis;
  const own = notes.filter((note) => note.brokerId === brokerId && !withheld.includes(note.topic));
  const isOnSubject = (note: Note): boolean =>
    isAbout(emphasis, note.topic) &&
    !brokerRecedes(emphasis, brokerId) &&
    (note.testId !== 'watermark-change' || topics[0] === note.topic) &&
    (isFocused || isComplete || isSteady(note));
  const main = own
    .filter(isOnSubject)
    .sort((one, other) => topics.indexOf(one.topic) - topics.indexOf(other.topic));
  const lasting = own.filter(
    (note) =>
      !isOnSubject(note) &&
      note.lasts !== undefined &&
      (!isFocused || note.lasts === 'always' || (note.lasts === 'quiet' && !isNamed)),
  );
  return [
    ...main.map((note) => ({ note, isQuiet: false })),
    ...lasting.map((note) => ({ note, isQuiet: isFocused })),
  ];
}

/** Words in as few lines as `room` allows, and in lines of similar length. */
function balanced(line: Line, room: number): readonly string[] {
  const wrap = (width: number) =>
    wrapWords(line.text.split(' '), { room: width, font: fontOf(line) });
  const { length } = wrap(room);
  let width = room;
  while (length > 1 && width > room / 2 && wrap(width - 12).length === length) width -= 12;
  return wrap(width);
}

const NEWS = [
  'election',
  'session-expired',
  'isr-change',
  'stepped-down',
  'truncation',
  'rejection-error',
  'duplicate',
];

function fit(note: Note, isQuiet: boolean, lane: Lane, rows: Rows): Label | null {
  const { layout, emphasis, logEnds, obstacles } = rows;
  const { testId, ring } = note;
  const tone = isQuiet ? 'ink2' : note.tone;
  const right = (lane.details === null || layout.stacked ? rightOf(lane.box) : lane.details.x) - 8;
  const hasTraffic = !emphasis.isFocused || isAbout(emphasis, 'fetch', 'fetchResponse');
  const trunk = Math.max(...logEnds) + TRUNK_ROOM;
  const beside = hasTraffic ? trunk : (logEnds[lane.index] ?? 0) + 12;
  const middle = lane.cellY + layout.cellSize / 2;
  const padding = labelPadding(layout);
  const frame = labelSize([{ text: '' }], { padding, hasRing: ring !== undefined }).width;

  const wordings = note.wordings.filter((texts) => !isQuiet || texts.length === 1);
  for (const texts of wordings) {
    const lines = texts.map((text, index): Line => ({ text, tone, bold: index === 0 && !isQuiet }));
    const wrapped = lines.flatMap((line) =>
      balanced(line, right - beside - frame).map((text) => ({ ...line, text })),
    );
    const inOne: Line[] = [{ ...lines[0], text: series(texts) }];
    const under = { bottom: bottomOf(lane.box) - 2, left: layout.log.x - 4 };
    const places = [
      { lines: wrapped, padding, left: beside, right, bottom: null },
      // Under the log, it stays left of the trunk if it can.
      ...(hasTraffic
        ? [{ lines: inOne, padding: 1, ...under, right: Math.min(right, trunk - 30) }]
        : []),
      { lines: inOne, padding: 1, ...under, right },
    ];
    for (const place of places) {
      const isRingOnly = texts.join('') === '';
      const measured = labelSize(place.lines, {
        padding: place.padding,
        hasRing: ring !== undefined,
      });
      const size = isRingOnly ? { ...measured, width: RING_WIDTH + 8 } : measured;
      const limits = { min: lane.box.y + 1, max: bottomOf(lane.box) - 1 - size.height };
      if (place.lines.length > 3 || limits.max < limits.min) continue;
      const y =
        place.bottom === null
          ? clamp(middle - size.height / 2, limits)
          : place.bottom - size.height;
      const box = { x: place.right - size.width, y, ...size };
      if (box.x < place.left || !isFree(box, obstacles)) continue;
      return {
        key: keyOf(note),
        testId,
        box,
        lines: place.lines,
        tone,
        look: isQuiet ? 'plain' : 'note',
        tooltip: note.tooltip ?? series(note.wordings[0] ?? []),
        ...(ring !== undefined && { ring }),
      };
    }
  }
  return null;
}
