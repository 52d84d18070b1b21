import type { FrameIndex } from '#core/ids';
import type { Gap } from '#worker/protocol/index';

const FIRST_ROOM = 120;
const ROOM_GROWTH = 1.5;
/** The tracks of a live run are redrawn about this many times while the playhead crosses them. */
const REDRAWS = 300;
/** Live play skips no time, so only a wait this long is worth a mark. */
const LIVE_GAP_MS = 5_000;

/** The frames or ms that the timeline of a growing run has room for. It grows in rare steps, so that what is drawn stays put. */
export function roomFor(length: number): number {
  let room = FIRST_ROOM;
  while (room < length) room = Math.ceil(room * ROOM_GROWTH);
  return room;
}

/** The frames to draw (exclusive) while the playhead is at the live edge. Later ones have not been shown yet. */
export function drawnUntil(index: FrameIndex): number {
  const stride = Math.ceil(roomFor(index + 1) / REDRAWS);
  return index + 1 - (index % stride);
}

/** The gaps that get a mark in a run that has been live from frame `liveFrom` on. */
export function notableGaps(gaps: readonly Gap[], liveFrom: FrameIndex | null): readonly Gap[] {
  return liveFrom === null
    ? gaps
    : gaps.filter(({ frame, ms }) => frame < liveFrom || ms > LIVE_GAP_MS);
}
