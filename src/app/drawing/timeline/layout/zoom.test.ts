import { expect, test } from 'vitest';
import { bandOf } from './bands';
import { chapterOverview } from './testing/chapter';
import { timeScale } from './time-axis';
import { eventToZoomTo, followedRange, zoomedRange } from './zoom';

const wholeMs = 10_000;
const range = { fromMs: 4_000, toMs: 6_000 };
const times = chapterOverview.marks.map(({ frame }) => ({ frame, ms: frame * 1_000 }));

test('zooming keeps the playhead in the middle, from the whole run to one fetch', () => {
  expect(zoomedRange({ range: null, wholeMs, atMs: 5_000, factor: 0.2 })).toEqual(range);
  expect(zoomedRange({ range, wholeMs, atMs: 1, factor: 1e-6 })).toEqual({ fromMs: 0, toMs: 8 });
  expect(zoomedRange({ range, wholeMs, atMs: 5_000, factor: 5 })).toBeNull();
});

test('a range follows a playhead at its edge, except at an end of the run', () => {
  expect(followedRange(range, { atMs: 5_900, wholeMs })).toBe(range);
  expect(followedRange(range, { atMs: 6_000, wholeMs })).toEqual({ fromMs: 5_000, toMs: 7_000 });
  expect(followedRange(range, { atMs: 6_000, wholeMs: 6_000 })).toBe(range);
});

test('a short range without an event gives way to the nearest one', () => {
  const run = { marks: chapterOverview.marks, times };
  expect(eventToZoomTo({ fromMs: 5_100, toMs: 5_200 }, run)).toBe(5);
  expect(eventToZoomTo({ fromMs: 4_990, toMs: 5_200 }, run)).toBeUndefined();
});

test('a zoomed band has only the state of its range', () => {
  const scale = timeScale({ left: 50, width: 100, frames: 11, times, fromMs: 4_200, spanMs: 100 });
  expect(bandOf(chapterOverview, 2, scale, { until: 11 })).toMatchObject([
    { state: 'out-of-sync', x: 50, width: 100 },
  ]);
  expect(scale.positionAt(100)).toBe(4.25);
});
