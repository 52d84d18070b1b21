import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[act('pause', 2), produce('all'), act('resume', 2)]],
  wrong: [
    [produce('all'), produce('all')],
    [act('pause', 2), produce('all')],
    [act('pause', 2), produce('1'), act('resume', 2)],
  ],
  neutral: produce('all'),
  setback: { type: 'disconnect', node: 1, peer: 'client', holds: true },
};
