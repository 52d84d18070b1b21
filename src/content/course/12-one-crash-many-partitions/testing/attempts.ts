import { act, produce, shutDown, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[act('crash', 4)]],
  detours: [[shutDown(3), act('start', 3), shutDown(4)]],
  wrong: [[act('crash', 3)], [act('crash', 1), act('crash', 4)]],
  neutral: produce('all'),
  setback: act('crash', 3),
};
