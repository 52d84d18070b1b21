import { JUST_STARTED } from '#app/run/pacing';
import type { Leg } from '#app/run/run-player.svelte.ts';
import type { Catalogue, RunInfo } from '#worker/protocol/index';

/** Long enough to read the headline of an omitted step. Many of them share `FAST_FORWARD_MS`. */
const OMITTED_STEP_MS = 2_200;
const FAST_FORWARD_MS = 13_000;
/** For what is left of a movement when the presenter presses again. */
const CATCH_UP_MS = 500;
const REWIND_MS = 1_200;
const UNPACED_MS = 5_000;

/** Only a run whose steps no author has paced has a limit. */
export function longestMovementMs(run: RunInfo | null, catalogue: Catalogue | null): number {
  const isPaced =
    run?.kind !== 'whatIf' &&
    run?.kind !== 'tryIt' &&
    !catalogue?.unlisted.some(({ id }) => id === run?.scenarioId);
  return isPaced ? Infinity : UNPACED_MS;
}

/** The way between two stops that the audience sees in a row. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/**
 * How a span is played from the position `start`: in fast-forward through each of the run's `steps` that it omits, and
 * then as `last` says. A span that leads backwards rewinds to where its last step begins.
 */
export function legsOf(
  { from, to, start }: Span & { readonly start: number },
  steps: readonly number[],
  last: Pick<Leg, 'leastMs' | 'mostMs'>,
): readonly Leg[] {
  const played: Leg = { frame: to, pace: 'normal', ...last };
  if (start > to) {
    const frame = Math.min(to, from + JUST_STARTED);
    return [{ frame, pace: 'rewind', leastMs: 0, mostMs: REWIND_MS }, played];
  }
  const pace = 'fast-forward';
  const omitted = steps.filter((frame) => frame > Math.max(from, start) && frame < to);
  const leastMs = Math.min(OMITTED_STEP_MS, FAST_FORWARD_MS / omitted.length);
  const catchUp: Leg = { frame: from, pace, leastMs: 0, mostMs: CATCH_UP_MS };
  return [
    ...(start < from ? [catchUp] : []),
    ...omitted.map((frame): Leg => ({ frame, pace, leastMs, mostMs: leastMs * 0.8 })),
    played,
  ];
}
