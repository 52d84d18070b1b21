import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[act('disconnect', 2), produce('all', { broker: 2 })]],
  wrong: [
    [act('disconnect', 2), produce('1', { broker: 2 })],
    [act('crash', 2)],
    [{ type: 'shutdown', broker: 2 }],
    [{ type: 'electLeader', election: 'preferred' }],
  ],
  neutral: produce('all'),
  setback: act('crash', 2),
};
