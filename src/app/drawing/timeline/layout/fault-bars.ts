/*
 * Faults take the place of the step labels, and those that overlap get further lanes:
 *
 *   (‖  Crash broker 1  ‖)      ‖ () ‖ Pause broker 2      a short bar has its grips and its label outside
 *             (‖  Disconnect broker 3          ‖ ┄        an unrepaired one is open
 */
import type { Ms } from '../../../../core/ids';
import type { FaultBar, FrameTimes } from '../../../../worker/protocol';
import { clamp } from '../../../ui/layout/geometry';
import { labelWidth } from './layout';
import type { FrameScale } from './scale';
import { frameAtTime, timeAt } from './time-axis';

export type Grip = 'start' | 'whole' | 'end';

export const LANE_HEIGHT = 26;
/** The least width of a pointer's target, in px. */
const TARGET = 24;
const BAR_WIDTH_MIN = 6;

export interface PlacedBar {
  readonly bar: FaultBar;
  readonly lane: number;
  /** The edges of the bar itself, in px. */
  readonly from: number;
  readonly to: number;
  /** The edges of its three targets together. */
  readonly left: number;
  readonly right: number;
  readonly labelAt: 'inside' | 'before' | 'after';
}

/** The bars that begin before frame `until`. With `lanes`, each keeps the lane at its index. */
export function placeBars(
  bars: readonly FaultBar[],
  { scale, until }: { scale: FrameScale; until: number },
  lanes: readonly number[] = [],
): readonly PlacedBar[] {
  const laneEnds: number[] = [];
  const boxes = bars
    .filter(({ fromFrame }, index) => fromFrame < until || index < lanes.length)
    .map((bar, index) => {
      const from = scale.start(bar.fromFrame);
      const to = Math.max(from + BAR_WIDTH_MIN, scale.start(Math.min(bar.toFrame ?? until, until)));
      const width = Math.max(to - from, 3 * TARGET);
      const left = Math.min((from + to - width) / 2, scale.right + TARGET / 2 - width);
      const free = laneEnds.findIndex((end) => end <= left);
      const lane = lanes[index] ?? (free === -1 ? laneEnds.length : free);
      laneEnds[lane] = left + width;
      return { bar, lane, from, to, left, right: left + width };
    });
  const taken = boxes.map(({ lane, left, right }) => ({ lane, left, right }));
  return boxes.map((box) => {
    const { lane } = box;
    const width = labelWidth(box.bar.label) + 4;
    const take = (left: number, right: number): boolean => {
      if (left < scale.left || right > scale.right) return false;
      if (taken.some((one) => one.lane === lane && one.left < right && one.right > left))
        return false;
      taken.push({ lane, left, right });
      return true;
    };
    if (width <= box.right - box.left - 2 * TARGET) return { ...box, labelAt: 'inside' };
    if (take(box.right, box.right + width)) return { ...box, labelAt: 'after' };
    return { ...box, labelAt: take(box.left - width, box.left) ? 'before' : 'inside' };
  });
}

/** A bar after a grip has moved by `ms`. A fault begins within the run, and an end beyond the run means no repair. */
export function shiftedBar(bar: FaultBar, grip: Grip, ms: Ms, times: FrameTimes): FaultBar {
  const endMs = times.at(-1)?.ms ?? 0;
  let { fromMs, toMs } = bar;
  if (grip === 'end') {
    toMs = Math.max(fromMs, (toMs ?? endMs) + ms);
    if (toMs > endMs) toMs = null;
  } else {
    fromMs = clamp(fromMs + ms, { min: 0, max: grip === 'start' ? (toMs ?? endMs) : endMs });
    if (grip === 'whole' && toMs !== null) toMs += fromMs - bar.fromMs;
  }
  return nearFrames({ ...bar, fromMs, toMs }, times);
}

/** A bar after the pointer took a grip at frame `from` and moved it `by` frames. The time that it took stays under it. */
export function draggedBar(
  bar: FaultBar,
  grip: Grip,
  { from, by }: { from: number; by: number },
  times: FrameTimes,
): FaultBar {
  const end = (times.at(-1)?.frame ?? 0) + 1;
  const [min, max] = [bar.fromFrame, bar.toFrame ?? end];
  const taken = { start: min, whole: clamp(from, { min, max }), end: max }[grip];
  const ms =
    grip === 'end' && taken + by >= end
      ? Infinity
      : Math.round(timeAt(times, taken + by) - timeAt(times, taken));
  const fromFrame = grip === 'end' ? min : min + by;
  const toFrame = grip === 'start' ? max : max + by;
  return shiftedBar({ ...bar, fromFrame, toFrame }, grip, ms, times);
}

function nearFrames(bar: FaultBar, times: FrameTimes): FaultBar {
  return {
    ...bar,
    fromFrame: frameAtTime(times, bar.fromMs, bar.fromFrame),
    toFrame: bar.toMs === null ? null : frameAtTime(times, bar.toMs, bar.toFrame ?? Infinity),
  };
}
