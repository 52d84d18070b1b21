import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, session) =>
  ms <= +session ? ['Stays the leader', ms] : ['Replaced', +session, +session + 1_000];
