import type { Command } from '#core/command';
import { act, type Attempts } from '../../testing/attempts';

const ELECT_PREFERRED: Command = { type: 'electLeader', election: 'preferred' };

export const attempts: Attempts = {
  right: [[act('start', 3), ELECT_PREFERRED]],
  wrong: [[act('start', 3)], [ELECT_PREFERRED, act('start', 3)]],
  neutral: ELECT_PREFERRED,
  setback: { type: 'crash', node: 'controller' },
};
