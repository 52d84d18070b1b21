import type { BrokerId } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { Tone } from './labels';

/** A short text that a broker's row may show. Each row shows at most one note. */
export interface Note {
  readonly brokerId: BrokerId;
  readonly testId: string;
  readonly highlight: Highlight;
  readonly tone: Tone;
  /** Alternative texts for the note, the longest first. Each is a list of lines. */
  readonly wordings: readonly (readonly string[])[];
  /**
   * When the note is shown although its highlight is not the subject: `always`, or `quiet` for only while no author has named a
   * subject. By default the note needs its highlight.
   */
  readonly lasts?: 'quiet' | 'always';
  /** How full the note's progress ring is, from 0 to 1; absent without a ring. */
  readonly ring?: number;
  /** A one-line version of the ring's text, for when the ring is shown with another note's text. */
  readonly brief?: string;
  readonly tooltip?: string;
}

type Wording = string | readonly string[];
type Kind = Omit<Note, 'brokerId' | 'wordings'>;

export function note(brokerId: BrokerId, kind: Kind, ...wordings: readonly Wording[]): Note {
  return { ...kind, brokerId, wordings: wordings.map((each) => [each].flat()) };
}
