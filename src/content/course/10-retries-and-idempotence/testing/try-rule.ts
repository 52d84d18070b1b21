import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, isIdempotent) => {
  if (ms <= 2_000) return ['No retry', 1];
  return isIdempotent === 'true'
    ? ['Retried, stored once', 1]
    : ['Duplicated', Math.ceil(ms / 2_000)];
};
