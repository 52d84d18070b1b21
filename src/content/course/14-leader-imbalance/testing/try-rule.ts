import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, isOn) =>
  isOn === 'true' && ms >= 300_000 ? ['Balanced', 1] : ['Imbalanced', 3];
