import { REJOIN, type Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, session) =>
  ms + REJOIN.min < +session
    ? ['Waits for its old session', +session, +session + 3_000]
    : ['No extra wait', ms + REJOIN.min, ms + REJOIN.max];
