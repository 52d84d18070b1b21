import { firstIndex } from '#core/first-index';
import type { BrokerId, FrameIndex, Ms } from '#core/ids';
import type { Frame } from '#engine/frame';
import type { TrackHandle } from '#engine/track-handle';
import { firstSentence } from '#i18n/words';

/** One thing that a debrief says, in the chosen language, with the frame that shows it. */
export interface Step {
  readonly frame: FrameIndex;
  readonly text: string;
  /** `wait` is a stretch of time, and the others are moments. */
  readonly role: 'cause' | 'repair' | 'election' | 'change' | 'record' | 'wait';
  /** For one of several causes: what it added to the outcome. */
  readonly share?: string;
  /** The brokers that the step says have left the ISR. */
  readonly leavers?: readonly BrokerId[];
}

/** Both ends are inclusive, and on the model's clock. */
export interface Span {
  readonly fromMs: Ms;
  readonly toMs: Ms;
}

/** The last frame at or before a time, which shows what holds then. */
export function frameAt({ rows: { nowMs } }: TrackHandle, ms: Ms): FrameIndex {
  return Math.max(0, firstIndex(0, nowMs.length, (frame) => (nowMs[frame] ?? 0) > ms) - 1);
}

export function timeOf({ rows }: TrackHandle, frame: FrameIndex): Ms {
  return rows.nowMs[frame] ?? 0;
}

/** The numbers of the frames in a span. */
export function framesIn(track: TrackHandle, { fromMs, toMs }: Span): readonly FrameIndex[] {
  const first = frameAt(track, fromMs - 1) + 1;
  return Array.from({ length: frameAt(track, toMs) + 1 - first }, (_, index) => first + index);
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
