import { expect, test } from 'vitest';
import { stackedLayout } from './stacked-layout';

test.each([
  ['a stage that fits keeps its size', 792, 400, { scale: 1, stageHeight: 400, pinned: 166 }],
  ['a taller stage shrinks', 792, 500, { scale: 0.9, stageHeight: 450, pinned: 166 }],
  ['the caption gives way to the smallest stage', 792, 600, { scale: 0.8, pinned: 166 }],
  ['a low window pins only the bands', 612, 400, { scale: 0.8, pinned: 68 }],
])('%s', (_, height, stage, expected) => {
  expect(stackedLayout({ height, stage, timeline: 166, isLive: false })).toMatchObject(expected);
});

test('the brokers’ rows keep their height while the rest of the stage shrinks', () => {
  const parts = { height: 612, stage: 540, rows: 340, timeline: 166, isLive: false };
  expect(stackedLayout(parts)).toMatchObject({ scale: 0.8, stageHeight: 340 + 0.8 * 200 });
});
