/** Where a message is within a phase of a transition. This is all of the traffic that is computed for every paint. */
import type { Box, Point } from '../../../ui/layout/geometry';
import { between } from './between';
import { pointAlong, type Path } from './paths';

/** A value at the start and at the end of a phase. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** How a message moves during one phase. */
export interface Trajectory {
  /** The path of its dot or its records. */
  readonly path: Path;
  /** The places that its label slides through. */
  readonly run: readonly Box[];
  /** From 0 at the sender to 1 at the end of the path, where it stays. */
  readonly progress: Span;
  /** From 0 to 1 while it glides to its head start, where it stays. */
  readonly launch: Span;
  /** The share of the path at which it is drawn before it has made any progress. */
  readonly headStart: number;
}

export function isStanding({ progress, launch }: Trajectory): boolean {
  return progress.from === progress.to && launch.from === launch.to;
}

/** How far along its path a message is when `share` of the phase has passed. */
export function alongOf({ progress, launch, headStart }: Trajectory, share: number): number {
  const from = headStart * Math.min(1, between(launch, share));
  return between({ from, to: 1 }, Math.min(1, between(progress, share)));
}

/** The centre of its dot or its records. */
export function pointOn(trajectory: Trajectory, share: number): Point {
  return pointAlong(trajectory.path, alongOf(trajectory, share));
}

/** The corner of its label; null if that does not slide. */
export function labelPointOn(trajectory: Trajectory, share: number): Point | null {
  const { run } = trajectory;
  const place = alongOf(trajectory, share) * (run.length - 1);
  const from = run[Math.floor(place)];
  const to = run[Math.ceil(place)];
  if (run.length < 2 || from === undefined || to === undefined) return null;
  const at = (axis: 'x' | 'y'): number => between({ from: from[axis], to: to[axis] }, place % 1);
  return { x: at('x'), y: at('y') };
}
