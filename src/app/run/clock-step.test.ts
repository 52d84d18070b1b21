import { expect, test } from 'vitest';
import { decidingFrames } from './clock-step';

test('the three weightiest decisions of a step are listed in their order', () => {
  const kinds = [
    'ProduceWaiting',
    'IsrChangeProposed',
    'FetchAnswered',
    'PartitionChanged',
    'HighWatermarkAdvanced',
  ] as const;
  const step = kinds.map((kind, index) => ({
    index,
    kind,
    step: 1,
    nowMs: 0,
    sentence: '',
    error: null,
  }));
  expect(decidingFrames(step).map(({ index }) => index)).toEqual([1, 3, 4]);
});
