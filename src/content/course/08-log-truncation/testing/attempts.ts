import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('disconnect', 2), produce('1', { broker: 2 }), act('reconnect', 2)],
    [act('disconnect', 2), produce('all', { broker: 2 }), act('reconnect', 2)],
  ],
  wrong: [[produce('1'), act('disconnect', 2), act('reconnect', 2)]],
  neutral: produce('1'),
  setback: act('crash', 2),
};
