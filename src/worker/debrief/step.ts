import type { FrameIndex } from '#core/ids';
import type { Frame } from '#engine/frame';
import type { TrackHandle } from '#engine/track-handle';
import { firstSentence } from '#i18n/words';

/** One statement of a debrief, in the chosen language, with the frame that shows it. */
export interface Step {
  readonly frame: FrameIndex;
  readonly text: string;
  /** The part of `text` that says why, for a slide that has already said what happened. */
  readonly reason?: string;
  /** What the statement is about. A `wait` lasts for some time, and the other roles are single moments. */
  readonly role: 'cause' | 'repair' | 'election' | 'change' | 'record' | 'wait';
  /** If the outcome has several causes, a sentence on what this cause added. */
  readonly share?: string;
  /** Identifies a change from the run's story, so that the same change can be found in a replay, whose frames can differ. */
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
