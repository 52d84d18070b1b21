import { expect, test } from 'vitest';
import { cuesOfRun } from '#cues/list';
import type { RunInfo } from '#worker/protocol/index';
import { framesOfCues, stopNumber } from './stops';

test('each press of Next counts once, also where a question is asked at a step', () => {
  const stops = framesOfCues(
    cuesOfRun(
      {
        steps: [{ frame: 0 }, { frame: 4 }, { frame: 9 }],
        questions: [
          { askedAt: 4, answeredAt: 5 },
          { askedAt: 6, answeredAt: 9 },
        ],
      } as unknown as RunInfo,
      0,
    ),
  );
  expect(stops).toEqual([0, 4, 6, 9]);
  expect([0, 0.5, 4, 5, 9, 12].map((at) => stopNumber(stops, at))).toEqual([1, 2, 2, 3, 4, 4]);
});
