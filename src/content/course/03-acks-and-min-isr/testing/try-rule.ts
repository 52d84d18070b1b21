import type { Rule } from '../../testing/try-rule';

export const tryRule: Rule = (down, minimum) =>
  3 - down < +minimum ? ['Rejected', 0] : [down === 2 ? 'Only one copy' : 'Acknowledged', 3 - down];
