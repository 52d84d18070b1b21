import { expect, test } from 'vitest';
import { stackedLayout } from './stacked-layout';

test.each([
  ['a stage that fits keeps its size', 792, 400, { scale: 1, pinned: 166 }],
  ['a taller stage shrinks', 792, 500, { scale: 0.9, pinned: 166 }],
  ['the caption gives way to the smallest stage', 792, 600, { scale: 0.8, pinned: 166 }],
  ['a low window pins only the play button', 612, 400, { scale: 1, pinned: 54 }],
])('%s', (_, height, stage, expected) => {
  expect(stackedLayout({ height, stage, timeline: 166, isLive: false })).toEqual(expected);
});
