import type { BrokerId } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { Tone } from './labels';

/** Something that a broker's row can say. */
export interface Note {
  readonly brokerId: BrokerId;
  readonly testId: string;
  readonly highlight: Highlight;
  readonly tone: Tone;
  /** Ways to say it, the longest first. Each is one or more lines. */
  readonly wordings: readonly (readonly string[])[];
  /**
   * When it is shown while its highlight is not the subject. `quiet`: unless an author has named the subject.
   * `always`: in any picture.
   */
  readonly lasts?: 'quiet' | 'always';
  /** How full its ring is, from 0 to 1. */
  readonly ring?: number;
  /** What a ring says in one short line, under another note's words. */
  readonly brief?: string;
  readonly tooltip?: string;
}

type Wording = string | readonly string[];
type Kind = Omit<Note, 'brokerId' | 'wordings'>;

export function note(brokerId: BrokerId, kind: Kind, ...wordings: readonly Wording[]): Note {
  return { ...kind, brokerId, wordings: wordings.map((each) => [each].flat()) };
}
