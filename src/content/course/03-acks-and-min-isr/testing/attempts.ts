import { act, produce, type Attempts } from '../../testing/attempts';

export const attempts: Attempts = {
  right: [
    [act('start', 2), produce('all')],
    [act('start', 3), produce('all')],
  ],
  wrong: [
    [produce('1')],
    [act('start', 2)],
    [
      act('start', 2),
      act('crash', 2),
      { type: 'alterConfig', name: 'min.insync.replicas', value: 1 },
      produce('all'),
    ],
    [{ type: 'alterConfig', name: 'min.insync.replicas', value: 1 }, produce('all')],
  ],
  neutral: produce('1'),
  setback: act('crash', 1),
};
