import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (replicas, crashed) => {
  if (replicas - +crashed >= 2) return ['Writable', 0];
  return [replicas <= +crashed ? 'Offline' : 'Below min ISR', 1, 3];
};
