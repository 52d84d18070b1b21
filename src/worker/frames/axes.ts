/** The timeline's two axes: playing time and cluster time. Both come from playback's phases, so dragging and playing agree. */
import { firstIndex } from '#core/first-index';
import type { FrameIndex, Ms } from '#core/ids';
import type { FrameTimes, PlayingAxis, TimeRange } from '#engine/frame-times';
import { LONG_WAIT_MS, samplesOf } from '#engine/overview';
import { hurriedShare, type PlaybackPlan } from '#engine/playback/transition';
import type { Stretch } from '#engine/stretch';
import type { TrackHandle } from '#engine/track-handle';
import { shownTransition } from './whole-cluster';

/** Two fast-forwards with less playing time between them are marked as one. */
const INTERRUPTION_MS = 500;
/** In a range with more frames than this, a frame's phases are computed only if its wait takes at least `WIDE_SHARE` of the range. */
const EXACT_FRAMES_MAX = 300;
const WIDE_SHARE = 1 / 100;
/** The events of one millisecond are spread this far to either side on the axis, so that the user can drag through them. */
const INSTANT_REACH_MS = 0.4;

/** The phases of the transition to a frame, each with the fractional positions at which it starts and ends. */
function phasesTo(track: TrackHandle, index: FrameIndex, plan: PlaybackPlan) {
  const transition = shownTransition(track, track.frame(index), plan);
  const { phases, durationMs } = transition;
  const share = hurriedShare(transition, plan.hurryAt?.(index));
  let playedMs = 0;
  return phases.map((phase) => {
    const from = index - 1 + playedMs / durationMs;
    playedMs += phase.durationMs;
    return {
      ...phase,
      durationMs: phase.durationMs * share,
      from,
      to: index - 1 + playedMs / durationMs,
    };
  });
}

export function playingAxisOf(track: TrackHandle, plan: PlaybackPlan): PlayingAxis {
  const times = [{ frame: 0, ms: 0 }];
  const fastForwards: PlayingAxis['fastForwards'][number][] = [];
  let playedMs = 0;
  let fastUntilMs = -Infinity;
  for (let frame = 1; frame < track.frameCount; frame += 1) {
    for (const { from, to, fromMs, toMs, durationMs, pace } of phasesTo(track, frame, plan)) {
      if (pace === 'fast-forward') {
        const earlier = playedMs - fastUntilMs < INTERRUPTION_MS ? fastForwards.pop() : undefined;
        fastForwards.push({
          from: earlier?.from ?? from,
          to,
          ms: (earlier?.ms ?? 0) + toMs - fromMs,
        });
        fastUntilMs = playedMs + durationMs;
      }
      playedMs += durationMs;
    }
    times.push({ frame, ms: playedMs });
  }
  return { times, fastForwards: fastForwards.filter(({ ms }) => ms > LONG_WAIT_MS) };
}

/** The frames in a range of time, and one more on each side. */
export function framesAround(
  { rows: { nowMs } }: TrackHandle,
  { fromMs, toMs }: TimeRange,
): Stretch {
  const firstAfter = (ms: Ms): FrameIndex =>
    firstIndex(0, nowMs.length, (frame) => (nowMs[frame] ?? 0) - (nowMs[0] ?? 0) > ms);
  return {
    from: Math.max(0, firstAfter(fromMs - 1) - 1),
    to: Math.min(nowMs.length, firstAfter(toMs + 1) + 1),
  };
}

/** A point on the cluster-time axis: the end of a phase, or a frame whose phases were not computed. */
interface Sample {
  readonly frame: number;
  readonly ms: Ms;
  readonly durationMs: number;
}

/** Maps a run's positions to cluster time, with as much detail as a timeline that shows `range` needs. */
export function clusterAxisOf(
  track: TrackHandle,
  range: TimeRange,
  plan: PlaybackPlan,
): FrameTimes {
  const { nowMs } = track.rows;
  const [startMs = 0] = nowMs;
  const { from, to } = framesAround(track, range);
  const leastMs = to - from > EXACT_FRAMES_MAX ? (range.toMs - range.fromMs) * WIDE_SHARE : 0;
  const samples = samplesOf(track.rows, 4 * EXACT_FRAMES_MAX, { from, to }).flatMap(
    (frame): Sample[] => {
      const [beforeMs = 0, ms = 0] = [nowMs[frame - 1], nowMs[frame]];
      if (frame <= from || frame >= to || ms - beforeMs < leastMs)
        return [{ frame, ms: ms - startMs, durationMs: 1 }];
      return phasesTo(track, frame, plan).map(({ to, toMs, durationMs }) => ({
        frame: to,
        ms: toMs - startMs,
        durationMs,
      }));
    },
  );
  return withInstantsSpread(samples);
}

function withInstantsSpread(samples: readonly Sample[]): FrameTimes {
  const times: FrameTimes[number][] = [];
  for (let first = 0; first < samples.length;) {
    const { ms = 0 } = samples[first] ?? {};
    const next = firstIndex(first, samples.length, (at) => (samples[at]?.ms ?? 0) > ms);
    const [arrival, ...others] = samples.slice(first, next);
    const fromMs = first === 0 || others.length === 0 ? ms : ms - INSTANT_REACH_MS;
    const toMs = next === samples.length && first > 0 ? ms : ms + INSTANT_REACH_MS;
    const totalMs = others.reduce((sum, { durationMs }) => sum + durationMs, 0);
    times.push({ frame: arrival?.frame ?? 0, ms: fromMs });
    let playedMs = 0;
    for (const { frame, durationMs } of others) {
      playedMs += durationMs;
      times.push({ frame, ms: fromMs + ((toMs - fromMs) * playedMs) / totalMs });
    }
    first = next;
  }
  return times;
}
