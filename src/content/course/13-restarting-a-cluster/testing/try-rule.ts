import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, startUp) => (ms <= +startUp ? ['Too soon', 3] : ['Safe', 0]);
