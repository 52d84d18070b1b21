import type { Flight } from '../../core/flight';
import type { Ms } from '../../core/ids';

/**
 * How playback gets from the frame before to a frame. Between two frames there can be a long wait and several short
 * flights, so a transition is a list of phases, and within a phase everything is linear:
 *
 *     cluster time    500 ms wait     2 ms    2 ms    no time
 *                   |--------------|--------|--------|------|
 *     phase          fast-forward    Fetch    reply   change
 *                   |-----|------------|------------|-------|
 *     playing time   250 ms   700 ms       700 ms     400 ms
 *
 * The fraction of a position is the share of the playing time that has passed.
 */
export interface Transition {
  /** Playing time at normal speed: the sum over the phases. */
  readonly durationMs: number;
  /** The last phase changes the state, and no other does. The first frame has no phases. */
  readonly phases: readonly Phase[];
  /**
   * What is in flight at the frame itself. Here and in the phases, heartbeats and empty fetches are left out, unless
   * they cause a frame or something holds them up.
   */
  readonly flights: readonly Flight[];
}

export interface Phase {
  /** Playing time at normal speed; more than 0. */
  readonly durationMs: number;
  /** Cluster time at its start and at its end. */
  readonly fromMs: Ms;
  readonly toMs: Ms;
  readonly pace: 'slow-motion' | 'fast-forward';
  readonly flights: readonly FlightLeg[];
}

/** The part of a flight that lies in one phase: from `progress` to `endProgress`. */
export interface FlightLeg extends Flight {
  readonly endProgress: number;
}

/** How far a flight gets in its phase. One that belongs to a frame at rest stays where it is. */
export function endProgressOf(flight: Flight | FlightLeg): number {
  return 'endProgress' in flight ? flight.endProgress : flight.progress;
}
