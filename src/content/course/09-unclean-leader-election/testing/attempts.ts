import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[act('start', 3), act('crash', 1), act('crash', 2)]],
  wrong: [
    [
      act('crash', 1),
      act('crash', 2),
      act('start', 3),
      { type: 'electLeader', election: 'unclean' },
    ],
  ],
  neutral: produce('all'),
  setback: { type: 'pause', node: 'controller' },
};
