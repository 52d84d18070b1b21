/** The number at `progress` on the way between two; not clamped. */
export function between({ from, to }: { from: number; to: number }, progress: number): number {
  // Rounding must not move what stands still, or miss an end.
  return from === to ? from : from * (1 - progress) + to * progress;
}
