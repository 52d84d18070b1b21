import type { Box } from '#app/ui/layout/geometry';
import type { Phase } from '#engine/playback/transition';
import type { FrameIndex, Ms } from '#core/ids';
import type {
  StepInfo,
  FrameSentence,
  QuestionInfo,
  ScenarioSummary,
} from '#worker/protocol/index';

/** Everything needed to make a video of a scenario: the worker's data about its run, without any drawing. */
export interface VideoScript {
  readonly scenario: Pick<ScenarioSummary, 'id' | 'number' | 'title' | 'summary'>;
  readonly modelTitle: string;
  /** Every frame of the run, in order. */
  readonly frames: readonly FrameSentence[];
  /** For every frame, the playing time of the transition to it, in ms. */
  readonly durations: readonly number[];
  /** For every frame, what moves on the way to it. A frame that has no entry plays as on the page. */
  readonly spans?: readonly (readonly Span[])[];
  readonly steps: readonly StepInfo[];
  readonly questions: readonly QuestionInfo[];
  /** Frames at which something breaks, ascending. */
  readonly faults: readonly FrameIndex[];
  /** Set for a Try it, whose frames are the values of its slider, and whose steps are its regions. */
  readonly isSweep?: true;
  /** Set where an author wrote the steps. The video then shows no event's own sentence, and ends at the last step. */
  readonly isLesson?: boolean;
  /** What the title card says instead of the summary. The opening step's text begins with it. */
  readonly problem?: string | undefined;
  /** The frame that shows the problem. */
  readonly problemAt?: FrameIndex | undefined;
  readonly takeaway?: string | undefined;
  /** Where any copy of the site has this scenario, relative to its root. */
  readonly path?: string | undefined;
  /** The public URL on the closing card. */
  readonly link?: string | undefined;
}

/** A part of a transition in which the stage does one kind of thing. */
export interface Span {
  /** Playing time on the page at normal speed. */
  readonly ms: Ms;
  readonly kind: Phase['kind'];
  /** How many times slower it can play and still be seen to move; 0 if nothing moves. Absent: it plays as on the page. */
  readonly slowdownMax?: number;
  /** What the camera moves in on. */
  readonly detail?: Detail | undefined;
}

/** A comparison or a truncation on the stage. */
interface Detail {
  /** In shares of the stage's width and height. */
  readonly boxes: readonly Box[];
  /** It happens now, and is not left over from an earlier event. */
  readonly isNew: boolean;
}

/** A slide as a playlist has it. */
export interface Slide {
  readonly slide: 'title' | 'section' | 'summary' | 'decision';
  readonly heading: string;
  readonly text: string;
  readonly note: string;
  readonly picture?: { readonly data: string; readonly description: string };
  readonly code?: string;
  readonly link?: string;
}

/** The text of a video frame. */
export type Caption =
  /** The title below the stage, for the poster and the thumbnail. */
  | { readonly kind: 'title' | 'thumbnail' }
  /** A slide that fills the frame, or stands below the stage at frame `shows`. `text` is its subtitle. */
  | {
      readonly kind: 'card';
      readonly slide: Slide;
      readonly text: string;
      readonly shows?: FrameIndex | undefined;
    }
  /** A step's narration or a frame's sentence, true at frame `at`. `letter` is the choice that it proves correct, or null. */
  | {
      readonly kind: 'text';
      readonly text: string;
      readonly at: FrameIndex;
      readonly letter: string | null;
      /** A voice says the text, so the screen shows only its headline. */
      readonly isSpoken?: true;
      /** The step's event is yet to come, so the text is only its name. */
      readonly isName?: true;
    }
  /** The caption of a press in a deck of slides, under its own `lead`. */
  | {
      readonly kind: 'press';
      readonly text: string;
      readonly lead: string | null;
      readonly letter: string | null;
    }
  /** `left`: whole seconds of the pause that are left; null before and after the pause. */
  | { readonly kind: 'question'; readonly at: FrameIndex; readonly left: number | null };

/** What a voice says in one piece. */
export interface Line {
  /** Unique in its video. */
  readonly id: string;
  /** Names the file of a recording. */
  readonly label: string;
  readonly text: string;
  /** How long its speech lasts; absent in a silent video. */
  readonly spokenMs?: Ms;
}

/** A part of the video in which one thing happens. */
export interface Shot extends Pick<Span, 'detail' | 'slowdownMax'> {
  /** The duration in ms of video. */
  readonly ms: Ms;
  readonly frame: FrameIndex;
  /** Whether the frame is reached from the one before during the shot; else it stands. */
  readonly moves: boolean;
  /** The part of the transition that a moving shot plays, from 0 to 1. Absent: all of it. */
  readonly progress?: readonly [from: number, to: number];
  readonly words: Caption;
  /** The line that starts with this shot. */
  readonly line?: Line | undefined;
  /** The name of the step that this shot belongs to. */
  readonly chapter: string;
}

/** Letter of a choice: A for 0. */
export function letterOf(choice: number): string {
  return String.fromCharCode(65 + choice);
}
