import { REJOIN, type Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms) =>
  ms < 20_000
    ? ['Stays offline', Infinity]
    : ['Recovers', ms + REJOIN.min, ms + 2_000 + REJOIN.max];
