import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms) => [ms === 0 ? 'Keeps up' : 'Falls behind', ms / 1_000];
