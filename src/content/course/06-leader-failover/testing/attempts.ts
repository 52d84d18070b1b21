import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('crash', 1), act('crash', 2)],
    [
      { type: 'shutdown', broker: 2 },
      { type: 'shutdown', broker: 1 },
    ],
  ],
  wrong: [[act('crash', 1)]],
  neutral: produce('all'),
  setback: act('crash', 3),
};
