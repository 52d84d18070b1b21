/** The axes that are linear in time: a lesson's playing time, or cluster time. */
import type { Ms } from '#core/ids';
import { positionAt, timeAt } from '#engine/frame-times';
import type { FrameTimes, RunInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { clamp } from '../../../ui/layout/geometry';
import { roomFor } from './live';
import { DRAGGABLE_WIDTH, type FrameScale } from './scale';

export interface TimeScale extends FrameScale {
  /** The time at the left edge, and from there to the right one. */
  readonly fromMs: Ms;
  readonly spanMs: Ms;
  readonly xOf: (ms: Ms) => number;
}

/** Without this much room, the axis would change many times in the first seconds of live play. */
const LIVE_ROOM_MS = 15_000;

/** A lesson's events are milliseconds apart, so its branches keep its axis, until they have a bar to drag. */
export function showsTime(
  run: Pick<RunInfo, 'kind' | 'scenarioId' | 'capabilities'>,
  hasBars: boolean,
): boolean {
  return hasBars || (run.capabilities.network && (run.kind === 'tryIt' || run.scenarioId === null));
}

/** The time that the axis covers. A user's run gets spare room, so that the axis rarely changes with it. */
export function spanOf(run: Pick<RunInfo, 'kind' | 'live'>, endMs: Ms): Ms {
  return isOwn(run) ? roomFor(Math.max(endMs, run.live.from === null ? 0 : LIVE_ROOM_MS)) : endMs;
}

interface Size {
  readonly left: number;
  readonly width: number;
  /** A live run has `times` beyond the frames that are drawn. */
  readonly frames: number;
  readonly times: FrameTimes;
}

function linearScale(size: Size & { fromMs?: Ms; spanMs: Ms }): TimeScale {
  const { left, width, frames, times, fromMs = 0 } = size;
  const spanMs = Math.max(1, size.spanMs);
  const xOf = (ms: Ms): number =>
    left + (clamp(ms - fromMs, { min: 0, max: spanMs }) * width) / spanMs;
  const center = (frame: number): number => xOf(timeAt(times, frame));
  const at = (x: number): number => {
    const ms = fromMs + ((x - left) * spanMs) / width;
    return ms <= 0 ? 0 : Math.min(frames - 1, positionAt(times, ms));
  };
  return {
    left,
    right: left + width,
    frames,
    fromMs,
    spanMs,
    xOf,
    center,
    start: (frame) => center(Math.min(frame, frames - 1)),
    frameAt: (x) => Math.floor(at(x)),
    positionAt: at,
    shows: (frame) => Math.abs(timeAt(times, frame) - fromMs - spanMs / 2) <= spanMs / 2 + 0.001,
  };
}

export function playingScale(size: Size): FrameScale {
  return linearScale({ ...size, spanMs: timeAt(size.times, Infinity) });
}

/** Cluster time, from `fromMs` on. */
export function timeScale(size: Size & { fromMs?: Ms; spanMs: Ms }): TimeScale {
  const scale = linearScale(size);
  const leastMs = (DRAGGABLE_WIDTH * scale.spanMs) / size.width;
  return {
    ...scale,
    positionAt(x) {
      const frame = scale.frameAt(x);
      const isNarrow = timeAt(size.times, frame + 1) - timeAt(size.times, frame) < leastMs;
      return isNarrow ? frame : scale.positionAt(x);
    },
  };
}
