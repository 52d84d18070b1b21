/**
 * Chooses the notes of each broker and fits them into its row: at most one with a ring, and one other. A note gets shorter,
 * and in the end is left out, before it covers anything. Internals adds further notes where they fit.
 */
import { bottomOf, rightOf, type Box } from '../../../ui/layout/geometry';
import { wrapText } from '../../../ui/layout/text';
import { series } from '#i18n/words';
import { isAbout, type Emphasis } from './emphasis';
import type { Backdrop } from './backdrop';
import { fontOf, labelPadding, labelSize, LINE_HEIGHT, type Label, type Line } from './labels';
import type { Lane } from './layout';
import type { Note } from './note';

/** What has just happened is worth a note during playback too. Other notes would come and go with every event. */
const NEWS = [
  'epoch-end',
  'election',
  'session-expired',
  'isr-change',
  'stepped-down',
  'truncation',
  'rejection-error',
  'duplicate',
];
const WRAPPED_WIDTH = 130;

export function rowNotes(notes: readonly Note[], backdrop: Backdrop): readonly Label[] {
  const { layout, emphasis } = backdrop;
  return layout.lanes.flatMap((lane) => {
    const placed = new Map<Note['topic'], Label>();
    for (const note of candidates(notes, lane, emphasis)) {
      if (placed.has(note.topic) || (placed.size > 0 && !emphasis.isComplete)) continue;
      const label = fit(note, lane, backdrop);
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

/** Each wording is tried beside the log, and then in one line on the row's lower edge. */
function fit(
  note: Note,
  lane: Lane,
  { layout, space, slots, lines: crossed, emphasis }: Backdrop,
): Label | null {
  const { testId, ring, tone, wordings } = note;
  const right = rightOf(lane.box) - (layout.hasEpochColumn && emphasis.coloursEpochs ? 54 : 6);
  const middle = lane.cellY + layout.cellSize / 2;
  const hasRing = ring !== undefined;
  const formOf = (lines: readonly Line[], y: number, padding: number): Label => {
    const size = labelSize(lines, { padding, hasRing });
    return {
      key: `${testId} ${lane.brokerId}`,
      testId,
      box: { x: right - size.width, y: y - size.height / 2, ...size },
      lines,
      tone,
      look: 'note',
      tooltip: note.tooltip ?? series(wordings[0] ?? []),
      ...(hasRing && { ring }),
    };
  };
  const row = { x: layout.log.x, y: middle - 28, width: right - layout.log.x, height: 56 };
  const bottom = bottomOf(lane.box);
  const floor = Math.min(bottom + 18, (layout.lanes[lane.index + 1]?.box.y ?? layout.height) - 1);
  const edge = {
    ...row,
    y: bottom - 24,
    width: row.width + (layout.stacked ? 24 : 0),
    height: floor - bottom + 24,
  };
  for (const texts of wordings) {
    const lines = texts.map((text, index): Line => ({ text, tone, bold: index === 0 }));
    const wrapped = lines.flatMap((line) =>
      wrapText(line.text, { room: WRAPPED_WIDTH, font: fontOf(line), keepsWords: true }).map(
        (text) => ({
          ...line,
          text,
        }),
      ),
    );
    const forms = (wrapped.length > lines.length ? [lines, wrapped] : [lines])
      .map((each) =>
        formOf(
          each,
          middle,
          hasRing
            ? Math.max(0, Math.min(50, layout.cellSize) - LINE_HEIGHT * each.length)
            : labelPadding(layout),
        ),
      )
      .filter(({ box }) => box.height <= lane.box.height + 2);
    const inOne = [formOf([{ text: series(texts), tone, bold: true }], bottom, hasRing ? 10 : 2)];
    const onEdge = (avoids: readonly Box[]) => space.place(inOne, { within: edge, avoids });
    const isLast = texts === wordings.at(-1) || (hasRing && texts === wordings.at(-2));
    const placed =
      space.place(forms, { within: row, avoids: [...slots, ...crossed] }) ??
      (hasRing ? null : onEdge([...slots, ...(isLast ? [] : crossed)])) ??
      // A ring is small on the edge, so it goes there only if it would otherwise lose its seconds.
      (isLast ? (space.place(forms, { within: row, avoids: slots }) ?? onEdge(slots)) : null);
    if (placed !== null) return placed;
  }
  return null;
}
