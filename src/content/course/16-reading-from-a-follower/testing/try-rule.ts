import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, zone) =>
  zone === 'c'
    ? [ms > 1_000 ? 'Still waiting after 1 s' : 'Read within 1 s', ms, ms + 10]
    : ['Waits only for the commit', 1, 10];
