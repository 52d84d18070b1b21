import { act, shutDown, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('crash', 2), act('crash', 4), act('start', 4)],
    [shutDown(4), shutDown(2), act('start', 2)],
  ],
  wrong: [
    [act('crash', 2), act('start', 2)],
    [shutDown(2), shutDown(4), act('start', 2)],
    [act('crash', 2), shutDown(1)],
  ],
  neutral: act('crash', 1),
  setback: { type: 'crash', node: 'controller' },
};
