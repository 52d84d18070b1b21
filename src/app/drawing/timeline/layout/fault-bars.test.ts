import { expect, test } from 'vitest';
import type { FaultBar } from '#worker/protocol/index';
import { draggedBar, placeBars, placeFixedBars, stripOf } from './fault-bars';
import { layoutOf } from './layout';
import { timeScale } from './time-axis';

const times = [0, 1_000, 1_000, 5_000, 20_000].map((ms, frame) => ({ frame, ms }));
const sceneOf = (width: number) => ({
  scale: timeScale({ left: 0, width, frames: 5, times, spanMs: 20_000 }),
  times,
  until: 5,
});
const scene = sceneOf(1_000);
const bar: FaultBar = {
  position: 0,
  label: 'Crash broker 1',
  fromMs: 1_000,
  toMs: 5_000,
  fromFrame: 2,
  hasLength: true,
};

test.each([
  ['start', 80, 250],
  ['whole', 80, 280],
  ['end', 50, 280],
] as const)('the %s of a bar follows the pointer', (grip, from, to) => {
  expect(placeBars([draggedBar(bar, grip, 30, scene)], scene)).toMatchObject([{ from, to }]);
});

test('an end beyond the run removes the repair, and an open end that is dragged in adds one', () => {
  const open = draggedBar(bar, 'end', 751, scene);
  expect(open.toMs).toBeNull();
  expect(draggedBar(open, 'end', -550, scene).toMs).toBe(9_000);
});

test('only bars that overlap get another lane', () => {
  const bars = [bar, { ...bar, fromMs: 2_000 }, { ...bar, fromMs: 9_000, toMs: null }];
  expect(placeBars(bars, scene).map(({ lane }) => lane)).toEqual([0, 1, 0]);
});

test('a label loses only whole words', () => {
  const labels = Array.from(
    { length: 200 },
    (_, px) => placeFixedBars([{ ...bar, label: 'Stop it cleanly' }], sceneOf(px + 1))[0]?.label,
  );
  expect([...new Set(labels)]).toEqual(['', 'Stop…', 'Stop it…', 'Stop it cleanly']);
});

test.each([2_000, 9_000])(
  'fixed bars share a span, and one from %i ms keeps its lane',
  (fromMs) => {
    const bars = [bar, { ...bar, label: 'Pause' }, { ...bar, fromMs, toMs: null }];
    expect(placeFixedBars(bars, scene)).toMatchObject([
      { lane: 0, label: 'Crash broker 1 · Pause' },
      { lane: 1 },
    ]);
  },
);

test('only bars that can be edited add to the height of the timeline', () => {
  const layout = layoutOf({ width: 900, names: ['1'], detailed: false, touch: false });
  const added = (isEditable: boolean) =>
    [0, 1, 2, 3]
      .map((lane) => stripOf(layout, [lane], isEditable))
      .map(({ height, overlap }) => height - overlap);
  expect(added(false)).toEqual([0, 0, 0, 0]);
  expect(added(true)).toEqual([0, 26, 52, 52]);
});
