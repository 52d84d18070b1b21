import type { Flight } from '../../core/flight';
import type { Ms } from '../../core/ids';
import type { Phase } from '../../engine/playback/transition';
import type { Moment } from './moment';

export type { Flight, Rejection } from '../../core/flight';

/** How the cluster's clock runs on screen. It is still at a frame. */
export type Pace = Phase['pace'] | 'still';

/** What moves at a moment. */
export interface Motion {
  /** The cluster time shown, between the times of the two frames. It can be fractional. */
  readonly nowMs: Ms;
  /** The same time, counted from the start of the run. */
  readonly elapsedMs: Ms;
  readonly pace: Pace;
  /** Heartbeats and empty fetches are left out, unless they cause a frame or something holds them up. */
  readonly flights: readonly Flight[];
  /** The same messages at the start of the phase. It is one object throughout a phase. */
  readonly legs: readonly Flight[];
  /**
   * From 0 (the state of `moment.before`) to 1 (that of `moment.frame`), without easing. It stays 0 until the clock has
   * reached the frame. A message that causes the change stays in `flights`, at progress 1, until the change is complete.
   */
  readonly change: number;
}

/** What moves at a moment. Pure, so that playing, scrubbing and video show the same pictures. */
export function motionOf({ frame, progress }: Moment): Motion {
  const { transition, startMs, view } = frame;
  let leftMs = progress < 1 ? progress * transition.durationMs : Infinity;
  for (const phase of transition.phases) {
    if (leftMs >= phase.durationMs) {
      leftMs -= phase.durationMs;
      continue;
    }
    const share = leftMs / phase.durationMs;
    const between = (from: number, to: number): number => from + (to - from) * share;
    const nowMs = between(phase.fromMs, phase.toMs);
    return {
      nowMs,
      elapsedMs: nowMs - startMs,
      pace: phase.pace,
      legs: phase.flights,
      flights: phase.flights.map(({ endProgress, ...flight }) => ({
        ...flight,
        progress: between(flight.progress, endProgress),
      })),
      change: phase === transition.phases.at(-1) ? share : 0,
    };
  }
  const { nowMs } = view;
  const { flights } = transition;
  return { nowMs, elapsedMs: nowMs - startMs, pace: 'still', flights, legs: flights, change: 1 };
}
