import { sentBefore, type Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, acks) => {
  if (ms >= 5_000) return ['Copied in time', 0];
  if (acks === 'all') return ['Never acknowledged', 0];
  return ['Acknowledged, then lost', sentBefore(ms, [1_200, 2_200, 3_200])];
};
