import type { Shown } from '#content/essay/figures';
import type { Outcome } from '#content/essay/outcome';
import type { Ms } from '#core/ids';
import type { RecordValue } from '#core/log';
import type { FrameData } from './runs';

/** One design on one bad day, as a figure of the essay plays it. Positions count in `frames`. */
export interface Story {
  readonly shown: Shown;
  readonly frames: readonly FrameData[];
  /** Each is shown from the change of state in its first frame on, and has all happened by its last. */
  readonly captions: readonly {
    readonly first: number;
    readonly last: number;
    readonly text: string;
  }[];
  readonly outcome: Outcome;
  /** The outcome in sentences. */
  readonly result: string;
  readonly lost: readonly RecordValue[];
  /** Whether a later order has taken the place of a lost one. */
  readonly isOverwritten: boolean;
  /** When the customer began to wait. */
  readonly orderedAtMs: Ms;
}
