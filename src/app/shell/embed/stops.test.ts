import { expect, test } from 'vitest';
import { stopNumber, stopsOf } from './stops';

test('each press of Next counts once, also where a question is asked at a step', () => {
  const stops = stopsOf([{ frame: 4 }, { frame: 9 }], [{ askedAt: 4 }, { askedAt: 6 }]);
  expect(stops).toEqual([0, 4, 6, 9]);
  expect([0, 0.5, 4, 5, 9, 12].map((at) => stopNumber(stops, at))).toEqual([1, 2, 2, 3, 4, 4]);
});
