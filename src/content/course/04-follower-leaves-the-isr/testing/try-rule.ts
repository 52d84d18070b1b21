import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, limit) =>
  ms <= 1.05 * +limit
    ? ['Stays in the ISR', ms, ms + 10]
    : ['Removed from the ISR', +limit, 1.1 * +limit];
