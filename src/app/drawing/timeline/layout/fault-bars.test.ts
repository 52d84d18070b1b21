import { expect, test } from 'vitest';
import type { FaultBar } from '../../../../worker/protocol';
import { draggedBar, placeBars } from './fault-bars';
import { frameScale } from './scale';
import { onAxisOf } from './time-axis';

const timesOf = (all: number[]) => all.map((ms, frame) => ({ frame, ms }));
const times = timesOf([0, 100, 100, 100, 5_000, 5_100, 9_000, 9_000, 20_000]);
const scale = frameScale({ left: 0, width: 900, frames: 9 });
const bar: FaultBar = {
  position: 0,
  label: 'Crash',
  fromMs: 100,
  toMs: 5_100,
  fromFrame: 2,
  toFrame: 5,
  hasLength: true,
};

test('a bar stays under the pointer on an uneven axis, and a move keeps its duration', () => {
  for (let by = -2; by < 3; by += 0.25) {
    expect(draggedBar(bar, 'start', { from: 2, by }, times).fromFrame).toBeCloseTo(2 + by);
    expect(draggedBar(bar, 'end', { from: 5, by }, times).toFrame).toBeCloseTo(5 + by);
    const moved = draggedBar(bar, 'whole', { from: 4, by }, times);
    expect(moved.toMs).toBe(moved.fromMs + 5_000);
    expect(moved.fromFrame).toBeLessThanOrEqual(4 + by);
    expect(moved.toFrame).toBeGreaterThanOrEqual(4 + by);
  }
});

test('an end beyond the run removes the repair, and an open end that is dragged in adds one', () => {
  const open = draggedBar(bar, 'end', { from: 5, by: 5 }, times);
  expect(open.toMs).toBeNull();
  expect(draggedBar(open, 'end', { from: 9, by: -3 }, times).toMs).toBe(9_000);
});

test('a draft is drawn with each time where the original has it', () => {
  const draft = onAxisOf({ scale, times }, timesOf([0, 100, 5_100, 20_000]), 9);
  expect([0, 1, 2, 3, 4].map(draft.start)).toEqual([0, 100, 500, 800, 900]);
});

test('only bars that overlap get another lane', () => {
  const bars = [bar, { ...bar, fromFrame: 3 }, { ...bar, fromFrame: 6, toFrame: null }];
  expect(placeBars(bars, { scale, until: 9 }).map(({ lane }) => lane)).toEqual([0, 1, 0]);
});
