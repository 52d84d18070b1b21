import type { FrameIndex } from '#core/ids';
import type { Frame } from '#engine/frame';
import type { TrackHandle } from '#engine/track-handle';
import { firstSentence } from '#i18n/words';

/** One thing that a debrief says, in the chosen language, with the frame that shows it. */
export interface Step {
  readonly frame: FrameIndex;
  readonly text: string;
  /** The part of the text that says why, for a slide that has said what happened. */
  readonly reason?: string;
  /** `wait` is a stretch of time, and the others are moments. */
  readonly role: 'cause' | 'repair' | 'election' | 'change' | 'record' | 'wait';
  /** For one of several causes: what it added to the outcome. */
  readonly share?: string;
  /** Only for a step of the run's story: what it is in a replay, whose numbers can differ. */
  readonly key?: string;
}

/** The model's caption of a frame, without the name of its partition. */
export function captionOf(track: TrackHandle, { event, before, after }: Frame): string {
  const unnamed = { ...event };
  delete unnamed.partition;
  return track.inPartition(null).sentenceOf(unnamed, before.view, after.view);
}

export function headlineOf(track: TrackHandle, frame: Frame): string {
  return firstSentence(captionOf(track, frame));
}
