import { least } from 'd3';
import { clamp } from '../../../ui/layout/geometry';
import type { FrameIndex, Ms } from '#core/ids';
import { timeAt, type FrameTimes, type TimeRange } from '#engine/frame-times';
import type { Overview } from '#worker/protocol/index';

/** A fetch and its response take 4 ms. */
export const LEAST_SPAN_MS = 8;
/** In less time than this, a wait has nothing to show, and every event gets its mark. */
export const EVENT_SPAN_MS = 1_000;
/** A playhead that is this share of the range from an edge takes the range along. */
const EDGE_SHARE = 0.02;

interface Focus {
  readonly atMs: Ms;
  readonly wholeMs: Ms;
}

function rangeAround(spanMs: Ms, { atMs, wholeMs }: Focus): TimeRange {
  const fromMs = clamp(Math.round(atMs - spanMs / 2), {
    min: 0,
    max: Math.max(0, wholeMs - spanMs),
  });
  return { fromMs, toMs: fromMs + spanMs };
}

/** A range that is `factor` times as long. Null is the whole run. */
export function zoomedRange(
  given: Focus & { range: TimeRange | null; factor: number },
): TimeRange | null {
  const { range, wholeMs, factor } = given;
  const wantedMs = factor * (range === null ? wholeMs : range.toMs - range.fromMs);
  const spanMs = Math.max(LEAST_SPAN_MS, factor < 1 ? Math.floor(wantedMs) : Math.ceil(wantedMs));
  return spanMs >= wholeMs * (factor < 1 ? 1 : 0.9) ? null : rangeAround(spanMs, given);
}

/** The same object for as long as the range need not move. */
export function followedRange(range: TimeRange, focus: Focus): TimeRange {
  const spanMs = range.toMs - range.fromMs;
  const share = (focus.atMs - range.fromMs) / spanMs;
  const moved = rangeAround(spanMs, focus);
  return Math.abs(share - 0.5) < 0.5 - EDGE_SHARE || moved.fromMs === range.fromMs ? range : moved;
}

/** Nearly all of cluster time is idle, so a short range without an event gives way to the nearest one. */
export function eventToZoomTo(
  { fromMs, toMs }: TimeRange,
  { marks, times }: { marks: Overview['marks']; times: FrameTimes },
): FrameIndex | undefined {
  if (toMs - fromMs > EVENT_SPAN_MS) return undefined;
  const distance = (frame: FrameIndex): Ms => Math.abs(timeAt(times, frame) - (fromMs + toMs) / 2);
  const nearest = least(
    marks.flatMap(({ mark, frame }) => (mark === 'clock' ? [] : frame)),
    distance,
  );
  return nearest !== undefined && distance(nearest) > (toMs - fromMs) / 2 ? nearest : undefined;
}
