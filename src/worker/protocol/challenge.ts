import type { FrameIndex, Ms } from '../../core/ids';
import type { WhyNot } from '../../core/why-not';
import type { ConclusionTexts } from '../../i18n/lesson-texts';

/** The takeaway and the challenge of a lesson. */
export interface ConclusionInfo extends ConclusionTexts {
  /** The ids of scenarios that go deeper. */
  readonly related: readonly string[];
  /** How long the clock runs at most after an action in the challenge, unless only time is missing. */
  readonly waitMs: Ms;
  /** The frame of the lesson from which the learner acts. */
  readonly startsAt: FrameIndex;
  /** The frame at which this run reaches the goal; null if it does not. */
  readonly solvedAt: FrameIndex | null;
}

/** Why an attempt has not solved a challenge. */
export interface Verdict extends WhyNot {
  /** How many of the goal's parts are done. */
  readonly reached: number;
  readonly parts: number;
}
