import type { Command } from '#sim/core/command';
import type { FrameIndex, Ms } from '#base/ids';
import type { LearnEntry } from './learn';

/** A line of a document, from 1, and what the stage shows from there on. */
export interface Place {
  readonly line: number;
  readonly at: FrameIndex | 'try';
  /** Whether the line's own command ends at that frame. */
  readonly isCommand?: true;
}

/** An error keeps the document from being shared or exported, and any other mistake does not. */
export interface Mistake {
  readonly line: number;
  readonly sentence: string;
  readonly isError: boolean;
}

/** A document in the editor, as it is stored. */
export interface EditedLesson extends OfLesson {
  readonly type: 'lesson';
  /** In the order of their lines; null while the text cannot be played. */
  readonly places: readonly Place[] | null;
  readonly mistakes: readonly Mistake[];
  /** The run of the last version without errors. Its id changes whenever the commands do. */
  readonly runId: string;
  /** Identifies the stored text, so that a save can detect another tab's change. */
  readonly checksum: string;
  /** False if the browser did not store the lesson, which then lasts only as long as the tab. */
  readonly isStored: boolean;
}

export interface LoadedLesson extends EditedLesson {
  readonly text: string;
  readonly vocabulary: Vocabulary;
}

export interface Word {
  readonly label: string;
  /** The form of the whole line. */
  readonly detail?: string;
  readonly info?: string;
}

/** What the editor completes. */
export type Vocabulary = Readonly<Record<'commands' | 'events' | 'settings', readonly Word[]>>;

/** A line of a stored document. */
export interface OfLine extends OfLesson {
  readonly line: number;
}

/** Text for a document, under the name that a menu gives it. */
export interface Offer {
  readonly name: string;
  readonly into: 'step' | 'next' | 'ending' | 'takeaway';
  readonly text: string;
  /** The part of the text that the author will want to type over. */
  readonly placeholder?: string;
}

export type OfferKind = 'question' | 'replay' | 'tryIt' | 'challenge';

/** If there are no offers, `reason` says why. */
export interface Offers {
  readonly type: 'offers';
  readonly offers: readonly Offer[];
  readonly reason: string;
}

/** Steps of another scenario, by their labels. */
export type Included = Readonly<Record<'scenario' | 'from' | 'to', string>>;

/** A command is given after the cursor's frame `at`, or at `playhead` if that is within a wait next to it. */
export type Added =
  | Pick<Offer, 'into' | 'text'>
  | { readonly name: string; readonly include: Included }
  | {
      readonly command: Command;
      readonly at: FrameIndex;
      readonly playhead?: { readonly frame: FrameIndex; readonly waitedMs: Ms };
    };

/** The user's lessons, as My lessons lists them. */
export interface OwnLessons {
  readonly type: 'ownLessons';
  readonly entries: readonly LearnEntry[];
  readonly damaged: readonly { readonly id: string; readonly problem: string }[];
}

export interface OfLesson {
  readonly id: string;
}

/** A lesson from a file, with what is wrong with it and the notice of what it leaves out. */
export interface AddedLesson extends LessonId {
  readonly problems: readonly string[];
  readonly notice: string | null;
}

export interface LessonId extends OfLesson {
  readonly type: 'lessonId';
}
