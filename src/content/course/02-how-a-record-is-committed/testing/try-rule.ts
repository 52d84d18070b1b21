import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms) =>
  ms < 3_000 ? ['Broker 2 is slowest', 3_000, 3_010] : ['Broker 3 is slowest', ms, ms + 10];
