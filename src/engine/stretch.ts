import { isLive } from '#core/command';
import { firstIndex } from '#core/first-index';
import type { FrameIndex } from '#core/ids';
import type { TrackHandle } from './track-handle';

/** Frames `from` (inclusive) to `to` (exclusive). The last one is in the picture. */
export interface Stretch {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

/** While the clock runs on, an event is part of the picture for this much cluster time. */
export const NEWS_MS = 1_000;

/** The frames of a command up to this one. Live play has no end to sum up, so only its last moment counts. */
export function stretchTo(track: TrackHandle, frame: FrameIndex): Stretch {
  const commandNumber = track.commandNumberOf(frame);
  const [from, to] = [track.commandStarts[commandNumber] ?? 0, frame + 1];
  if (!isLive(track.commands[commandNumber - 1])) return { from, to };
  const { nowMs } = track.rows;
  const sinceMs = (nowMs[frame] ?? 0) - NEWS_MS;
  return { from: firstIndex(from, frame, (at) => (nowMs[at] ?? 0) >= sinceMs), to };
}
