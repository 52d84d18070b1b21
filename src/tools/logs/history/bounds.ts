/** A time or a length of time in ms, as far as the lines prove it. An open end is infinite. */
export interface Bounds {
  readonly earliest: number;
  readonly latest: number;
}

/** How far the clocks of two nodes may differ. Lines that are closer than this can be in either order. */
export const CLOCK_SKEW_MS = 5_000;

export const NEVER: Bounds = { earliest: Infinity, latest: Infinity };

export function exactly(time: number): Bounds {
  return { earliest: time, latest: time };
}

export function overlaps(one: Bounds, other: Bounds): boolean {
  return (
    one.earliest <= other.latest + CLOCK_SKEW_MS && other.earliest <= one.latest + CLOCK_SKEW_MS
  );
}

/** The shortest and the longest that the time from `start` to `end` can be. */
export function lengthBetween(start: Bounds, end: Bounds): Bounds {
  return {
    earliest: Math.max(0, end.earliest - start.latest),
    latest: Math.max(0, end.latest - start.earliest),
  };
}

/** Whether a length is known well enough to be given as one rounded number. */
export function isNarrow({ earliest, latest }: Bounds): boolean {
  return latest - earliest <= Math.max(1_000, earliest / 10);
}
