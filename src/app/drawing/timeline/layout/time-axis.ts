/** An axis that is linear in cluster time. Frames that share a time share an x, and only keys tell them apart. */
import { firstIndex } from '../../../../core/first-index';
import type { Ms } from '../../../../core/ids';
import type { FrameTimes, RunInfo } from '../../../../worker/protocol';
import { roomFor } from './live';
import type { FrameScale } from './scale';

export interface TimeScale extends FrameScale {
  /** The time at the right edge. */
  readonly spanMs: Ms;
  readonly xOf: (ms: Ms) => number;
}

/** Without this much room, the axis would change many times in the first seconds of live play. */
const LIVE_ROOM_MS = 15_000;

/** A lesson's events are milliseconds apart, so its branches count frames too, until they have a bar to drag. */
export function showsTime(
  run: Pick<RunInfo, 'tryIt' | 'scenarioId' | 'capabilities'>,
  hasBars: boolean,
): boolean {
  return hasBars || (run.capabilities.network && (run.tryIt !== null || run.scenarioId === null));
}

/** The time that the axis covers. A user's run gets spare room, so that the axis rarely changes with it. */
export function spanOf({ isOwn, live }: Pick<RunInfo, 'isOwn' | 'live'>, endMs: Ms): Ms {
  return isOwn ? roomFor(Math.max(endMs, live.from === null ? 0 : LIVE_ROOM_MS)) : endMs;
}

/** A live run has `times` beyond the `frames` that are drawn. */
export function timeScale(size: {
  left: number;
  width: number;
  frames: number;
  times: FrameTimes;
  spanMs: Ms;
}): TimeScale {
  const { left, width, frames, times } = size;
  const spanMs = Math.max(1, size.spanMs);
  const xOf = (ms: Ms): number => left + (Math.min(ms, spanMs) * width) / spanMs;
  const center = (frame: number): number => xOf(timeAt(times, frame));
  return {
    left,
    right: left + width,
    frames,
    spanMs,
    xOf,
    center,
    start: (frame) => center(Math.min(frame, frames - 1)),
    frameAt: (x) => (x <= left ? 0 : firstIndex(1, frames, (frame) => center(frame) > x) - 1),
  };
}

/** The time at a frame or between two, clamped to the run. */
export function timeAt(times: FrameTimes, frame: number): Ms {
  const index = firstIndex(0, times.length, (at) => (times[at]?.frame ?? 0) > frame);
  const [before, after] = [times[index - 1], times[index]];
  if (before === undefined || after === undefined) return (before ?? after)?.ms ?? 0;
  const share = (frame - before.frame) / (after.frame - before.frame);
  return before.ms + share * (after.ms - before.ms);
}
