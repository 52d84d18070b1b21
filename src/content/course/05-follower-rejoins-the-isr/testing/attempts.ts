import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('pause', 2), act('resume', 2)],
    [act('disconnect', 2), act('reconnect', 2), produce('1'), produce('1')],
  ],
  wrong: [[act('pause', 2)], [act('crash', 2), act('start', 2)]],
  neutral: produce('all'),
  setback: act('crash', 2),
};
