import type { Ms } from '../../../../core/ids';

/** The time since the start of the run. From 100 s on it is rounded to tenths, unless it must be `exact`. */
export function clockText(elapsedMs: Ms, exact: boolean): string {
  const ms = Math.round(elapsedMs);
  return `${(ms / 1_000).toFixed(exact || ms < 100_000 ? 3 : 1)} s`;
}
