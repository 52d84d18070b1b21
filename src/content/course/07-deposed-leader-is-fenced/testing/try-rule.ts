import { sentBefore, type Rule } from '../../testing/try-rule';

export const tryRule: Rule = (ms, acks) => {
  if (ms <= 9_000) return ['Stays the leader', 0];
  if (acks === 'all') return ['Deposed, nothing acknowledged', 0];
  return ['Deposed, and loses records', sentBefore(ms, [1_500, 5_500, 9_500, 13_500])];
};
