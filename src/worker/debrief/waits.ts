/** Asks the model's Why not at many moments of a span, and merges the answers over time. */
import type { FrameIndex, Ms } from '#core/ids';
import type { WhyNot } from '#core/why-not';
import { frameAt, timeOf, type Span } from '#engine/frame-at-time';
import { obstacleOf } from '#engine/story/words/telling';
import type { TrackHandle } from '#engine/track-handle';

/** How many times to sample a span. Each sample replays a few frames, so fine samples are taken only where the answer changes. */
const COARSE_SAMPLES = 12;
const FINE_SAMPLES = 5;
const WAITS_ASKED = 40;
const SAMPLE_MS_MIN = 250;

/** One answer of Why not, with the total time for which it held. */
export interface Stretch {
  readonly whyNot: WhyNot;
  /** The first sampled frame at which the answer held. */
  readonly frame: FrameIndex;
  readonly ms: Ms;
}

/**
 * The answers of Why not during a span, in the order in which they first held. `turns` are frames at which the answer is likely
 * to change. `share` is the span's fraction of a longer wait, and scales the number of samples.
 */
export function stretchesOf(
  track: TrackHandle,
  span: Span,
  ask: (frame: FrameIndex) => WhyNot | null,
  { turns = [], share = 1 }: { turns?: readonly FrameIndex[]; share?: number } = {},
): readonly Stretch[] {
  const answers = new Map<FrameIndex, WhyNot | null>();
  const sample = ({ fromMs, toMs }: Span): Stretch | null => {
    // The middle is sampled, because at the start of an interval the messages that spread a change are still in flight.
    const frame = frameAt(track, (fromMs + toMs) / 2);
    if (!answers.has(frame)) answers.set(frame, ask(frame));
    const whyNot = answers.get(frame) ?? null;
    return whyNot && { whyNot, frame, ms: toMs - fromMs };
  };
  const coarse = divided(
    span,
    Math.ceil(COARSE_SAMPLES * share),
    turns.map((frame) => timeOf(track, frame)),
  );
  const obstacles = coarse.map(sample).map((one) => (one === null ? '' : obstacleOf(one.whyNot)));
  const intervals = coarse.flatMap((interval, at) => {
    const isSteady = obstacles
      .slice(Math.max(0, at - 1), at + 2)
      .every((one) => one === obstacles[at]);
    return isSteady ? interval : divided(interval, FINE_SAMPLES);
  });
  return joined(intervals.flatMap((interval) => sample(interval) ?? []));
}

/**
 * Like `stretchesOf` for several waits, without the time between them. Of many waits, only some are sampled, and represent the
 * rest.
 */
export function stretchesOfWaits(
  track: TrackHandle,
  spans: readonly Span[],
  ask: (frame: FrameIndex) => WhyNot | null,
  turns: readonly FrameIndex[],
): readonly Stretch[] {
  const waits = united(spans);
  const lengthOf = (some: readonly Span[]): Ms =>
    some.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  const [totalMs, stride] = [lengthOf(waits), Math.ceil(waits.length / WAITS_ASKED)];
  const stretches = waits.flatMap((wait, at) => {
    if (at % stride !== 0) return [];
    const ms = lengthOf(waits.slice(at, at + stride));
    const found = stretchesOf(track, wait, ask, { turns, share: lengthOf([wait]) / totalMs });
    return found.map((one) => ({ ...one, ms: (one.ms * ms) / lengthOf([wait]) }));
  });
  return joined(stretches);
}

/** Merges the spans that overlap. `spans` must be sorted by their start. */
export function united(spans: readonly Span[]): readonly Span[] {
  const all: Span[] = [];
  for (const { fromMs, toMs } of spans) {
    const last = all.at(-1);
    if (last === undefined || fromMs >= last.toMs) all.push({ fromMs, toMs });
    else all.splice(-1, 1, { fromMs: last.fromMs, toMs: Math.max(last.toMs, toMs) });
  }
  return all;
}

/** Equal parts of a span, which are divided further at the times in `alsoAtMs`. */
function divided(
  { fromMs, toMs }: Span,
  parts: number,
  alsoAtMs: readonly Ms[] = [],
): readonly Span[] {
  const count = Math.min(parts, Math.ceil((toMs - fromMs) / SAMPLE_MS_MIN));
  const grid = Array.from({ length: count }, (_, at) => fromMs + (at * (toMs - fromMs)) / count);
  const inside = alsoAtMs.filter((ms) => ms > fromMs && ms < toMs);
  const starts = [...new Set([...grid, ...inside])].sort((one, other) => one - other);
  return starts.map((ms, at) => ({ fromMs: ms, toMs: starts[at + 1] ?? toMs }));
}

/** Merges the stretches that have the same obstacle, and adds up their times. */
export function joined(stretches: readonly Stretch[]): readonly Stretch[] {
  const byObstacle = new Map<string, Stretch>();
  for (const stretch of stretches) {
    const first = byObstacle.get(obstacleOf(stretch.whyNot));
    byObstacle.set(
      obstacleOf(stretch.whyNot),
      first === undefined ? stretch : { ...first, ms: first.ms + stretch.ms },
    );
  }
  return [...byObstacle.values()];
}

export function longestOf(stretches: readonly Stretch[]): Stretch | undefined {
  return stretches.toSorted((one, other) => other.ms - one.ms)[0];
}
