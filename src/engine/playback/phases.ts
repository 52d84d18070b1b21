import type { Flight } from '../../core/flight';
import type { Ms } from '../../core/ids';
import type { Frame } from '../frame';
import { changeMs, flightMs, UNSEEN_CHANGE_MS } from './durations';
import type { FlightLeg, Phase, Transition } from './transition';

/** A flight that does not move during a phase. */
export function standing(flight: Flight): FlightLeg {
  return { ...flight, endProgress: flight.progress };
}

/** The playing time that the longest of these legs needs. */
export function legsMs(legs: readonly FlightLeg[]): number {
  return legs.reduce(
    (most, { message, progress, endProgress }) =>
      Math.max(most, flightMs(message) * Math.abs(endProgress - progress)),
    0,
  );
}

/** A phase in which messages travel while the cluster's clock stands still. */
export function instantPhase(nowMs: Ms, flights: readonly FlightLeg[]): Phase {
  return { durationMs: legsMs(flights), fromMs: nowMs, toMs: nowMs, pace: 'slow-motion', flights };
}

/** The last phase of a transition, which changes the state. It lasts at least `leastMs`. */
export function changePhase(
  { before, after }: Frame,
  flights: readonly FlightLeg[],
  leastMs = 0,
): Phase {
  const { nowMs } = after.view;
  const durationMs = Math.max(leastMs, changeMs(before.view, after.view), legsMs(flights));
  // A frame that shows nothing must not make the clock's label flicker during a wait.
  const isEmpty = durationMs === UNSEEN_CHANGE_MS && flights.every(({ held }) => held);
  const pace = isEmpty && after.view.nowMs > before.view.nowMs ? 'fast-forward' : 'slow-motion';
  return { durationMs, fromMs: nowMs, toMs: nowMs, pace, flights };
}

export function transitionWith(phases: readonly Phase[], flights: readonly Flight[]): Transition {
  return { durationMs: phases.reduce((sum, phase) => sum + phase.durationMs, 0), phases, flights };
}
