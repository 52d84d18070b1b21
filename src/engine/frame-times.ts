/** An axis: where the positions of a run lie in some time, which is either playing time or cluster time. */
import { firstIndex } from '#core/first-index';
import type { Ms } from '#core/ids';

/** The times of some positions in order, from the first frame to the last. The others can be interpolated. */
export type FrameTimes = readonly { readonly frame: number; readonly ms: Ms }[];

/** The time at a frame or between two, clamped to the run. */
export function timeAt(times: FrameTimes, position: number): Ms {
  return interpolate(times, { from: 'frame', to: 'ms' }, position);
}

/** The last position at a time, clamped to the run. */
export function positionAt(times: FrameTimes, ms: Ms): number {
  return interpolate(times, { from: 'ms', to: 'frame' }, ms);
}

function interpolate(
  times: FrameTimes,
  { from, to }: Record<'from' | 'to', 'frame' | 'ms'>,
  value: number,
): number {
  const index = firstIndex(0, times.length, (at) => (times[at]?.[from] ?? 0) > value);
  const [before, after] = [times[index - 1], times[index]];
  if (before === undefined || after === undefined) return (before ?? after)?.[to] ?? 0;
  const share = (value - before[from]) / (after[from] - before[from]);
  return before[to] + share * (after[to] - before[to]);
}

/** A run in playing time at normal speed, without the time for reading captions. */
export interface PlayingAxis {
  /** One for each frame. */
  readonly times: FrameTimes;
  /** Between these positions, `ms` of cluster time pass faster than on a real clock. */
  readonly fastForwards: readonly { readonly from: number; readonly to: number; readonly ms: Ms }[];
}

/** Cluster times since the start of the run. */
export interface TimeRange {
  readonly fromMs: Ms;
  readonly toMs: Ms;
}

/** A playing axis takes the transition to every frame, so a longer run has none. */
export const PLAYING_AXIS_FRAMES_MAX = 1_000;
