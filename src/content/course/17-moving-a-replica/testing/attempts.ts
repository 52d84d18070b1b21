import type { Command } from '#core/command';
import { act, produce, type Attempts } from '../../testing/attempts';

const VERIFY: Command = { type: 'verifyReassignment' };
const MOVE = { type: 'reassign', replicas: [1, 3, 4] } as const satisfies Command;
const THROTTLED_MOVE: Command = { ...MOVE, throttle: 500_000 };

export const attempts: Attempts = {
  right: [
    [THROTTLED_MOVE, VERIFY],
    [{ type: 'reassign', replicas: [4, 3, 1], throttle: 1 }, VERIFY],
  ],
  detours: [[act('crash', 3), THROTTLED_MOVE, VERIFY, act('start', 3), VERIFY]],
  wrong: [
    [THROTTLED_MOVE],
    [MOVE, VERIFY],
    [{ type: 'reassign', replicas: [1, 2, 3, 4], throttle: 500_000 }, VERIFY],
    [act('crash', 3), THROTTLED_MOVE, VERIFY],
  ],
  neutral: produce('all'),
  setback: MOVE,
};
