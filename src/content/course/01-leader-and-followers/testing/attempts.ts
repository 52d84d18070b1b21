import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('pause', 2), produce('all'), produce('all')],
    [act('crash', 2), produce('1'), produce('1')],
  ],
  wrong: [
    [produce('all'), produce('all')],
    [act('pause', 2), produce('all')],
    [act('pause', 3), produce('1'), produce('1')],
  ],
  neutral: act('pause', 3),
  setback: { type: 'disconnect', node: 1, peer: 'client', holds: true },
};
