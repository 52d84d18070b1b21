import { act, produce, shutDown, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [[shutDown(1), act('start', 1), shutDown(2), act('start', 2)]],
  wrong: [
    [shutDown(1), act('start', 1), shutDown(2)],
    [act('crash', 1), act('start', 1), act('crash', 2), act('start', 2)],
    [shutDown(1), shutDown(2), act('start', 1), act('start', 2), shutDown(2), act('start', 2)],
  ],
  neutral: produce('all'),
  setback: act('crash', 1),
};
