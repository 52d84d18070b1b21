// CI checks a sample of each long sweep, and `npm run test:full` checks all of it.

/** Whether the whole sweeps run. A slow test that has no cheaper form ends its title with `@full` instead. */
export const IS_FULL = process.env['FULL'] !== undefined;

/** Every `stride`-th case from `offset` on, or every case in a full run. */
export function sampled<const T>(cases: readonly T[], stride: number, offset = 0): readonly T[] {
  if (IS_FULL) return cases;
  const first = offset % Math.min(stride, cases.length);
  return cases.filter((_, index) => index % stride === first);
}

/** How many random cases to try: a quarter of `count`, or all in a full run. */
export function sampleSize(count: number): number {
  return IS_FULL ? count : Math.ceil(count / 4);
}
