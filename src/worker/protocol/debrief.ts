import type { Harm } from '#core/harms';
import type { BrokerId, FrameIndex, Ms, Offset } from '#core/ids';
import type { SettingChanges } from './comparison';

/** Names one debrief. */
export interface DebriefQuery {
  /** The newest outcome of a kind, or the worst of what an experiment did after frame `from`. */
  readonly of: { readonly kind: Harm['kind'] } | { readonly from: FrameIndex };
  /** The run counts up to this frame. */
  readonly upTo: FrameIndex;
  /** Only outcomes that were over by this time count. It is the `earlierMs` of another debrief. */
  readonly beforeMs?: Ms;
  /** Only this one of several partitions counts. An experiment is judged by all, and shown in this one if that suffered too. */
  readonly partition: string | null;
}

/** The parts of a debrief that are known so far. They are found in this order. */
export interface DebriefReport {
  /** Null if the run has no outcome of the kind that was asked for. */
  readonly debrief: Debrief | null;
  readonly account: Account | null;
  /** Stays null if no setting helps. */
  readonly remedy: Remedy | null;
  readonly isDone: boolean;
}

/** What can be said at once. */
export interface Debrief {
  /** Null for an experiment that did no harm. */
  readonly kind: Harm['kind'] | null;
  /** The one of several partitions, and the frame, that show the outcome. */
  readonly partition: string | null;
  readonly frame: FrameIndex;
  readonly headline: string;
  /** Where the affected record is stored at that frame; null if it is nowhere. */
  readonly place: { readonly broker: BrokerId; readonly offset: Offset } | null;
  /** The `beforeMs` that finds the case before this one; null if there is none. */
  readonly earlierMs: Ms | null;
  /** Which of the cases behind a count this is, from 1; null for an experiment. */
  readonly among: { readonly number: number; readonly count: number } | null;
}

/** What takes replays. */
export interface Account {
  /** The setting and the fault that directly produced the outcome, in one sentence; null if neither is known. */
  readonly mechanism: string | null;
  readonly lines: readonly DebriefLine[];
  /** Sentences on where else it happened, on what was not tried, and on why no cause is named. */
  readonly notes: readonly string[];
  /** How to end the outcome; null if it is over. */
  readonly recovery: string | null;
}

export interface DebriefLine {
  readonly frame: FrameIndex;
  /** On the timeline's clock, which starts at 0. */
  readonly atMs: Ms;
  /** The fault or operator's command with which the line begins, if the replays showed it to be a cause. */
  readonly cause: string | null;
  /** For one of several causes: a sentence on what it added. */
  readonly share: string | null;
  /** The rest of the line, which can be empty. */
  readonly text: string;
}

/** One changed setting under which the same faults do less harm. */
export interface Remedy {
  /** Such as `acks=all`. */
  readonly label: string;
  readonly changes: SettingChanges;
  readonly effect: string;
  readonly price: string;
  /** Set if the outcome is only the model's, and the setting makes the run behave as Kafka does. */
  readonly isRealKafka?: true;
}
