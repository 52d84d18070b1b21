import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (partitions, furtherKeys) =>
  partitions <= 1 + +furtherKeys
    ? ['All are used', partitions]
    : ['Some stay empty', 1 + +furtherKeys];
