import { REJOIN, type Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, isUnclean) =>
  isUnclean === 'true' && ms + REJOIN.min >= 20_000
    ? ['Goes on, loses records', 20_000, 20_100]
    : ['Waits, loses nothing', ms + REJOIN.min, ms + REJOIN.max];
