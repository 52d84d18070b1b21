/** Linear interpolation: `from` at a `progress` of 0, and `to` at 1. The result is not clamped. */
export function between({ from, to }: { from: number; to: number }, progress: number): number {
  // This form returns both ends exactly, and equal ends skip the arithmetic so that rounding cannot move a resting mark.
  return from === to ? from : from * (1 - progress) + to * progress;
}
