/**
 * Chooses the notes of each broker and fits them into its row: at most one with a ring, and one other. A note gets shorter,
 * and in the end is left out, before it covers anything. Internals adds further notes where they fit.
 */
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import { wrapWords } from '../../../ui/layout/text';
import { series } from '../../../../i18n/words';
import { isAbout, type Emphasis } from './emphasis';
import type { Ground } from './ground';
import { fontOf, intersects, labelPadding, labelSize, type Label, type Line } from './labels';
import type { Lane } from './layout';
import type { Note } from './note';

/** What has just happened is worth a note during playback too. Other notes would come and go with every event. */
const NEWS = [
  'election',
  'session-expired',
  'isr-change',
  'stepped-down',
  'truncation',
  'rejection-error',
  'duplicate',
];
const WRAPPED_WIDTH = 130;

export function rowNotes(notes: readonly Note[], ground: Ground, rings: readonly Label[] = []): readonly Label[] {
  const { layout, emphasis } = ground;
  return layout.lanes.flatMap((lane) => {
    const placed = new Map<Note['topic'], Label>();
    for (const note of candidates(notes, lane, emphasis)) {
      if (placed.has(note.topic) || (placed.size > 0 && !emphasis.isComplete)) continue;
      const label = fit(note, lane, ground, rings.some(({ box }) => intersects(box, lane.box)));
      if (label !== null) placed.set(note.topic, label);
    }
    return [...placed.values()];
  });
}

/** The notes that a row may show, the most important first. Those on the subject come in the order of its topics. */
function candidates(
  notes: readonly Note[],
  { brokerId }: Lane,
  emphasis: Emphasis,
): readonly Note[] {
  const { topics, brokers, isFocused, isNamed, isComplete, withheld } = emphasis;
  const own = notes.filter((note) => note.brokerId === brokerId && !withheld.includes(note.topic));
  const main = own
    .filter(({ topic }) => isAbout(emphasis, topic) && brokers.includes(brokerId))
    .filter(({ lasts, testId }) => isFocused || lasts !== undefined || NEWS.includes(testId))
    .sort((one, other) => topics.indexOf(one.topic) - topics.indexOf(other.topic));
  const lasting = own.filter(
    ({ lasts }) => lasts === 'always' || (lasts !== undefined && (isComplete || !isNamed)),
  );
  return [...new Set([...main, ...lasting])];
}

function fit(
  note: Note,
  lane: Lane,
  { layout, space, slots, lines: crossed, emphasis: { coloursEpochs } }: Ground, isSecond: boolean): Label | null {
  const { testId, ring, tone, wordings } = note;
  const right =
    (lane.details === null || layout.stacked ? rightOf(lane.box) : lane.details.x) -
    (layout.hasEpochColumn && coloursEpochs ? 54 : 6);
  const middle = lane.cellY + layout.cellSize / 2;
  const hasRing = ring !== undefined;
  const forms = wordings.flatMap((texts) => {
    const lines = texts.map((text, index): Line => ({ text, tone, bold: index === 0 }));
    const wrapped = lines.flatMap((line) =>
      wrapWords(line.text.split(' '), { room: WRAPPED_WIDTH, font: fontOf(line) }).map((text) => ({
        ...line,
        text,
      })),
    );
    return (wrapped.length > lines.length ? [lines, wrapped] : [lines]).map((each): Label => {
      const padding = hasRing
        ? Math.max(0, Math.min(50, layout.cellSize) - 17 * each.length)
        : labelPadding(layout);
      const size = labelSize(each, { padding, hasRing });
      return {
        key: `${testId} ${lane.brokerId}`,
        testId,
        box: { x: right - size.width, y: middle - size.height / 2, ...size },
        lines: each,
        tone,
        look: 'note',
        tooltip: note.tooltip ?? series(wordings[0] ?? []),
        ...(hasRing && { ring }),
      };
    });
  });
  const row = {
    x: layout.log.x,
    y: lane.box.y - 1,
    width: right - layout.log.x,
    height: lane.box.height + 2,
  };
  if (isSecond) return space.place(forms, { within: { ...row, y: middle - 22, height: 44 }, avoids: [...slots, ...crossed] });
  // Without room in the row, a note hangs from its lower edge.
  const floor = Math.min(
    bottomOf(lane.box) + 20,
    layout.lanes[lane.index + 1]?.box.y ?? layout.height,
  );
  const wider = { ...row, width: row.width + (layout.stacked ? 30 : 14), height: floor - row.y };
  return (
    space.place(
      forms.filter(({ lines }) => lines[0]?.text !== ''),
      { within: row, avoids: [...slots, ...crossed] },
    ) ??
    space.place(forms, { within: row, avoids: slots }) ??
    space.place(forms, { within: wider, avoids: slots, reach: 90 })
  );
}
