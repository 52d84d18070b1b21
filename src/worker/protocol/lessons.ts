import type { FrameIndex, Ms } from '#core/ids';
import type { LessonProblem } from '#lessons/problems';
import type { Challenge, Scenario } from '#lessons/scenario';
import type { LearnEntry } from './learn';

/** What the model says about a user's lesson. */
export interface LessonReview {
  /** One entry for the opening, then one for each command. */
  readonly commands: readonly {
    readonly frame: FrameIndex;
    /** On the timeline's clock, which starts at 0. */
    readonly endMs: Ms;
    /** The choices of the step's question in words, in the lesson's order, and the right one (-1 for none). */
    readonly choices: readonly string[];
    readonly right: number;
  }[];
  /** The parts of the challenge's goal in words. */
  readonly goal: readonly string[];
  readonly problems: readonly LessonProblem[];
}

/** A lesson as it is stored. */
export interface EditedLesson {
  readonly type: 'lesson';
  readonly lesson: Scenario;
  readonly review: LessonReview;
  /** The id of the lesson's run, which changes with its commands. */
  readonly runId: string;
  /** Identifies the stored text, so that a save can detect another tab's change. */
  readonly checksum: string;
  /** False if the browser did not store it. It then lasts as long as the tab. */
  readonly isStored: boolean;
}

/** The user's lessons that Learn lists. */
export interface OwnLessons {
  readonly type: 'ownLessons';
  readonly entries: readonly LearnEntry[];
  readonly damaged: readonly { readonly id: string; readonly problem: string }[];
}

/** The parameter of every request about one lesson. */
export interface OfLesson {
  readonly id: string;
}

export interface LessonId extends OfLesson {
  readonly type: 'lessonId';
}

/** The state that is to become a goal, and the label of the step to start from. Null: the nearest that works. */
export interface GoalChoice {
  readonly frame: FrameIndex;
  readonly from: string | null;
}

/** A challenge, or why the state cannot be its goal. */
export type ProposedChallenge = { readonly challenge: Challenge } | { readonly reason: string };
