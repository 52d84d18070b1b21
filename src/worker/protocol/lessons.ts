import type { FrameIndex, Ms } from '#core/ids';
import type { LessonProblem } from '#lessons/problems';
import type { Challenge, Scenario } from '#lessons/scenario';
import type { LearnEntry } from './learn';

/** The result of replaying a user's lesson for the editor: the frames of its commands, its right answers and its problems. */
export interface LessonReview {
  /** One entry for the opening, then one for each command. */
  readonly commands: readonly {
    readonly frame: FrameIndex;
    /** When the command ends, on the timeline's clock, which starts at 0. */
    readonly endMs: Ms;
    /** The texts of the choices of this command's question, in the lesson's order. `right` is an index into them, or -1. */
    readonly choices: readonly string[];
    readonly right: number;
  }[];
  /** The parts of the challenge's goal in words. */
  readonly goal: readonly string[];
  readonly problems: readonly LessonProblem[];
}

/** The response to loading or saving a lesson in the editor: the lesson as it is stored, and its review. */
export interface EditedLesson {
  readonly type: 'lesson';
  readonly lesson: Scenario;
  readonly review: LessonReview;
  /** The id of the lesson's run. The id changes whenever the lesson's commands do. */
  readonly runId: string;
  /** Identifies the stored text, so that a save can detect another tab's change. */
  readonly checksum: string;
  /** False if the browser did not store the lesson, which then lasts only as long as the tab. */
  readonly isStored: boolean;
}

/** The user's lessons that Learn lists. */
export interface OwnLessons {
  readonly type: 'ownLessons';
  readonly entries: readonly LearnEntry[];
  readonly damaged: readonly { readonly id: string; readonly problem: string }[];
}

export interface OfLesson {
  readonly id: string;
}

export interface LessonId extends OfLesson {
  readonly type: 'lessonId';
}

/**
 * An author's choice for a challenge: the state at `frame` becomes the goal, and `from` is the label of the step to start from.
 * With null, the start is the nearest earlier step that works.
 */
export interface GoalChoice {
  readonly frame: FrameIndex;
  readonly from: string | null;
}

/** The proposed challenge, or the reason why the chosen state cannot be a goal. */
export type ProposedChallenge = { readonly challenge: Challenge } | { readonly reason: string };
