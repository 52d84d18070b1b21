/** The timeline counts frames, so cluster time is not linear on it, and many frames can share one time. */
import { firstIndex } from '../../../../core/first-index';
import type { Ms } from '../../../../core/ids';
import type { FrameTimes } from '../../../../worker/protocol';
import { clamp } from '../../../ui/layout/geometry';
import type { FrameScale } from './scale';

type Unit = keyof FrameTimes[number];

/** The time at a frame or between two, clamped to the run. */
export function timeAt(times: FrameTimes, frame: number): Ms {
  return convert(times, { from: 'frame', to: 'ms', value: frame }, (each) => each > frame);
}

/** Where a time lies, in frames. Of several frames with that time, it takes the one nearest to `near`. */
export function frameAtTime(times: FrameTimes, ms: Ms, near: number): number {
  const query = { from: 'ms', to: 'frame', value: ms } as const;
  return clamp(near, {
    min: convert(times, query, (each) => each >= ms),
    max: convert(times, query, (each) => each > ms),
  });
}

/** Draws another run on the axis of `held`, so that every time stays at its x while a fault is dragged. */
export function onAxisOf(
  held: { readonly scale: FrameScale; readonly times: FrameTimes },
  times: FrameTimes,
  frames: number,
): FrameScale {
  const [last = 0, heldLast = 0] = [times.at(-1)?.frame, held.times.at(-1)?.frame];
  const start = (frame: number): number =>
    held.scale.start(
      frame > last ? heldLast + 1 : frameAtTime(held.times, timeAt(times, frame), frame),
    );
  return { ...held.scale, frames, start, center: (frame) => start(frame) + held.scale.column / 2 };
}

function convert(
  times: FrameTimes,
  { from, to, value }: { from: Unit; to: Unit; value: number },
  isPast: (each: number) => boolean,
): number {
  const index = firstIndex(0, times.length, (at) => isPast(times[at]?.[from] ?? 0));
  const [before, after] = [times[index - 1], times[index]];
  if (before === undefined || after === undefined) return (before ?? after)?.[to] ?? 0;
  const share = (value - before[from]) / (after[from] - before[from]);
  return before[to] + share * (after[to] - before[to]);
}
