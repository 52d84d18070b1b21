import { act, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[act('crash', 1)], [{ type: 'shutdown', broker: 1 }]],
  wrong: [[act('crash', 2)], [act('pause', 3), act('crash', 1)]],
  setback: act('crash', 2),
};
