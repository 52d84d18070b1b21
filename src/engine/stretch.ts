/** Which event a caption tells, of all that led to a picture. */
import { isLive } from '#core/command';
import { firstIndex } from '#core/first-index';
import type { FrameIndex } from '#core/ids';
import { IMPORTANCE, mostImportant } from './importance';
import type { TrackHandle } from './track-handle';

/** Frames `from` (inclusive) to `to` (exclusive). The last one is in the picture. */
export interface Stretch {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

/** While the clock runs on, an event is part of the picture for this much cluster time. */
const NEWS_MS = 1_000;

export function isLiveAt(track: TrackHandle, frame: FrameIndex): boolean {
  return isLive(track.commands[track.stepOf(frame) - 1]);
}

/** The frames of a command up to this one. Live play has no end to sum up, so only its last moment counts. */
export function stretchTo(track: TrackHandle, frame: FrameIndex): Stretch {
  const stretch = { from: track.stepStarts[track.stepOf(frame)] ?? 0, to: frame + 1 };
  return isLiveAt(track, frame) ? lastMomentOf(track, stretch) : stretch;
}

/**
 * The most important frame that is still true of the picture while the clock runs on. A change of the cluster or a
 * failure lasts. A record or a request that goes well does not, so it counts only for a moment, and never where a producer keeps sending by itself.
 */
export function stillTrueIn(track: TrackHandle, stretch: Stretch): FrameIndex | null {
  const { importances } = track.rows;
  const lasting = mostImportant(importances, stretch, IMPORTANCE.metadata);
  if (lasting !== null) return lasting;
  const producers = track.frame(stretch.to - 1).after.view.clients?.producers ?? [];
  if (producers.some(({ intervalMs }) => intervalMs > 0)) return null;
  return mostImportant(importances, lastMomentOf(track, stretch));
}

function lastMomentOf({ rows: { nowMs } }: TrackHandle, { from, to }: Stretch): Stretch {
  const sinceMs = (nowMs[to - 1] ?? 0) - NEWS_MS;
  return { from: firstIndex(from, to - 1, (at) => (nowMs[at] ?? 0) >= sinceMs), to };
}
