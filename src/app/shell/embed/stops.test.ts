import { expect, test } from 'vitest';
import { stopsOf } from '#cues/stops';
import type { RunInfo } from '#worker/protocol/index';
import { framesOfStops, stopNumber } from './stops';

test('each press of Next counts once, also where a question is asked at a step', () => {
  const stops = framesOfStops(
    stopsOf({
      steps: [{ frame: 0 }, { frame: 4 }, { frame: 9 }],
      questions: [
        { askedAt: 4, answeredAt: 5 },
        { askedAt: 6, answeredAt: 9 },
      ],
    } as unknown as RunInfo),
  );
  expect(stops).toEqual([0, 4, 6, 9]);
  expect([0, 0.5, 4, 5, 9, 12].map((at) => stopNumber(stops, at))).toEqual([1, 2, 2, 3, 4, 4]);
});
