/**
 * Chooses the one note that each row shows. A note with a progress ring always wins, and takes over another note's text if it fits.
 */
import { series } from '#i18n/words';
import type { Backdrop } from './backdrop';
import { isAbout, isStoryStep, type Emphasis } from './emphasis';
import type { Label } from './labels';
import type { Note } from './note';
import type { Rooms } from './rooms';

/** The test ids of notes about a recent event, which are shown during playback too. Other notes would flicker there. */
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

export function rowNotes(
  notes: readonly Note[],
  rooms: Rooms,
  { layout, emphasis }: Backdrop,
): readonly Label[] {
  return layout.lanes.flatMap(({ brokerId }) => {
    const own = candidates(
      notes.filter((note) => note.brokerId === brokerId),
      emphasis,
    );
    const [first] = own;
    const ring = own.find((note) => note.ring !== undefined);
    const isJoined =
      first && ring && first.ring === undefined && isAbout(emphasis, first.highlight);
    const joined = isJoined
      ? first.wordings.map((lines) =>
          lines.length > 1 || ring.brief === undefined ? lines : [...lines, ring.brief],
        )
      : [];
    const tried = ring ? [{ ...ring, wordings: [...joined, ...ring.wordings] }] : own;
    for (const note of tried) {
      const { testId, wordings, tooltip = series(wordings[0] ?? []) } = note;
      const placed = rooms.row(brokerId)?.note.label(note);
      // In a generated step, the note about the main event is filled, so that it is as prominent as the flags around it.
      const isMain =
        isStoryStep(emphasis) && note.highlight === emphasis.highlights[0] && NEWS.includes(testId);
      const look = isMain ? ('flag' as const) : ('note' as const);
      if (placed) return { ...placed, key: `${testId} ${brokerId}`, testId, look, tooltip };
    }
    return [];
  });
}

/** The notes that a row may show, the most important first. Notes about the subject come in the order of its highlights. */
function candidates(notes: readonly Note[], emphasis: Emphasis): readonly Note[] {
  const { highlights, brokers, isFocused, isNamed, isComplete, withheld } = emphasis;
  const own = notes.filter(({ highlight }) => !withheld.includes(highlight));
  const placeOf = ({ highlight }: Note): number => [...highlights, highlight].indexOf(highlight);
  const main = own
    .filter(
      ({ highlight, brokerId, testId }) =>
        (isAbout(emphasis, highlight) || (isStoryStep(emphasis) && testId === 'session-expired')) &&
        (brokers.includes(brokerId) || (testId === 'held-back' && emphasis.use === 'free play')),
    )
    .filter(({ lasts, testId }) => isFocused || lasts !== undefined || NEWS.includes(testId))
    .sort((one, other) => placeOf(one) - placeOf(other));
  const lasting = own.filter(
    ({ lasts }) => lasts === 'always' || (lasts !== undefined && (isComplete || !isNamed)),
  );
  return [...new Set([...main, ...lasting])];
}
