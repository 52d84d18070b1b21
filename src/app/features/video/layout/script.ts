import type { FrameIndex, Ms } from '../../../../core/ids';
import type {
  StepInfo,
  FrameSentence,
  Mark,
  QuestionInfo,
  ScenarioSummary,
} from '../../../../worker/protocol';

/** Everything needed to make a video of a scenario: the worker's data about its run, without any drawing. */
export interface VideoScript {
  readonly scenario: Pick<ScenarioSummary, 'id' | 'number' | 'title' | 'summary'>;
  readonly modelTitle: string;
  /** Every frame of the run, in order. */
  readonly frames: readonly FrameSentence[];
  /** For every frame, the playing time of the transition to it, in ms. */
  readonly durations: readonly number[];
  readonly beats: readonly StepInfo[];
  readonly questions: readonly QuestionInfo[];
  /** Frames at which something breaks, ascending. */
  readonly faults: readonly FrameIndex[];
  /** The closing caption of a lesson of the course. */
  readonly takeaway?: string | undefined;
}

/** What stands below the stage. */
export type Caption =
  | { readonly kind: 'title' }
  /** No narration, which would give away an answer. The frame's own sentence is shown. */
  | { readonly kind: 'silent' }
  /** A step's narration or a frame's sentence, true at frame `at`. `letter` is the choice that it proves correct, or null. */
  | {
      readonly kind: 'text';
      readonly text: string;
      readonly at: FrameIndex;
      readonly letter: string | null;
    }
  /** `left`: whole seconds of the pause that are left; null while the question is read. */
  | { readonly kind: 'question'; readonly at: FrameIndex; readonly left: number | null };

/** A segment of the video in which one thing happens. */
export interface Shot {
  /** The duration in ms of video. */
  readonly ms: Ms;
  readonly frame: FrameIndex;
  /** Whether the frame is reached from the one before during the shot; else it stands. */
  readonly moves: boolean;
  readonly words: Caption;
  /** The name of the step that this shot belongs to. */
  readonly chapter: string;
}

/** Kinds of marks that are faults: a breath goes before and after them. */
export const FAULT_MARKS: ReadonlySet<Mark> = new Set<Mark>([
  'zoneFailed',
  'crashed',
  'paused',
  'link',
  'closed',
  'leaderless',
]);

/** Letter of a choice: A for 0. */
export function letterOf(choice: number): string {
  return String.fromCharCode(65 + choice);
}
