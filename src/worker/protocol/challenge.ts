import type { ControlKind } from '#core/control';
import type { FrameIndex, Ms } from '#core/ids';
import type { WhyNot } from '#core/why-not';
import type { ConclusionTexts } from '#i18n/lesson-texts';

/** The takeaway and the challenge of a lesson. */
export interface ConclusionInfo extends ConclusionTexts {
  /** False if there is only a takeaway. The challenge's texts and parts are then empty. */
  readonly hasChallenge: boolean;
  /** The controls that the stage shows during the challenge; null for all. */
  readonly controls: readonly ControlKind[] | null;
  /** Whether the challenge comes with its moves, as one from the editor does. */
  readonly hasSolution: boolean;
  /** The ids of scenarios that go deeper. */
  readonly related: readonly string[];
  /** How long the clock runs at most after an action in the challenge, unless only time is missing. */
  readonly waitMs: Ms;
  /** The frame of the lesson from which the learner acts. */
  readonly startsAt: FrameIndex;
  /** The frame at which this run reaches the goal; null if it does not. */
  readonly solvedAt: FrameIndex | null;
  /** The parts of the goal, in order. None for a solution of an earlier release's challenge. */
  readonly parts: readonly GoalPart[];
}

export interface GoalPart {
  /** What must become true. */
  readonly label: string;
  /** The first hint, which names no move. */
  readonly nudge: string;
  /** The frame from which it is done; null if it is not. */
  readonly doneAt: FrameIndex | null;
}

/** What keeps an attempt from the next part of its goal. */
export interface Obstacle extends Omit<WhyNot, 'remedy'> {
  /** Null if only the lesson's own hint says what to do. */
  readonly remedy: string | null;
}

/** What a challenge says about an attempt that has not solved it. */
export interface Verdict extends Obstacle {
  /** Whether the last move brought the goal nearer, made no known difference, or set the attempt back. */
  readonly move: 'right' | 'neutral' | 'wrong';
}
