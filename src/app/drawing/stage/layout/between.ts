import { interpolateNumber } from 'd3';

/** The number at `progress` on the way between two; not clamped. */
export function between({ from, to }: { from: number; to: number }, progress: number): number {
  // Rounding must not move what stands still: a window that starts at 3.0000000000000004 leaves out offset 3.
  return from === to ? from : interpolateNumber(from, to)(progress);
}
