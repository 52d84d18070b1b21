import type { Rule } from '../../testing/try-rule';

// Six records of 1 MB, of which the first is not throttled. Two in-sync followers take 500 kB/s of the throttle.
export const tryRule: Rule = (rate, interval) => {
  const idleMs = 5_000_000_000 / rate;
  if (interval === '0') return ['Finishes', idleMs, idleMs + 1_100];
  return rate <= 600_000
    ? ['Unfinished after 1 min', Infinity]
    : ['Finishes', idleMs + 1_100, 60_000];
};
