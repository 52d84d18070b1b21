import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[{ type: 'disconnect', node: 2, peer: 1, holds: true }, produce('all')]],
  wrong: [
    [act('crash', 2), produce('all')],
    [{ type: 'disconnect', node: 2, peer: 1, holds: true }],
  ],
  neutral: produce('all'),
  setback: act('pause', 2),
};
