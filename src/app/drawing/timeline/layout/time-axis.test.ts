import { expect, test } from 'vitest';
import { timeAt } from '#engine/frame-times';
import { withTimeSamples } from '#engine/time-samples';
import { showsTime, spanOf, timeScale } from './time-axis';

const times = [0, 0, 100, 100, 900, 1_000].map((ms, frame) => ({ frame, ms }));
const size = { left: 50, width: 100, frames: 6, times, spanMs: 1_000 };

test('a frame lies at its time, and the playhead moves evenly between two', () => {
  const { start, center } = timeScale(size);
  expect([0, 1, 2, 3, 4, 5, 6].map(start)).toEqual([50, 50, 60, 60, 140, 150, 150]);
  expect(center(3.5)).toBe(100);
});

test('the pointer finds the state at its time, and both ends of the run', () => {
  expect([0, 50, 51, 60, 139, 150, 999].map(timeScale(size).frameAt)).toEqual([
    0, 0, 1, 3, 3, 5, 5,
  ]);
});

test('a live run ends at the last frame that has been shown', () => {
  const { start, frameAt } = timeScale({ ...size, frames: 4 });
  expect([start(4), frameAt(150)]).toEqual([60, 3]);
});

test('a Try it fills the axis, and the axis of a growing run rarely changes', () => {
  const live = { from: 1, endMs: 0, isFull: false };
  expect(spanOf({ kind: 'scenario', live }, 5_000)).toBe(5_000);
  const spans = Array.from({ length: 61 }, (_, at) =>
    spanOf({ kind: 'sandbox', live }, at * 1_000),
  );
  expect(new Set(spans).size).toBeLessThanOrEqual(5);
  expect(spans.at(-1)).toBeGreaterThanOrEqual(60_000);
});

test('the sandbox shows time, and a branch of a lesson does once it has a bar', () => {
  const capabilities = { controller: true, network: true, cappedMinIsr: true };
  const branch = { kind: 'branch' as const, scenarioId: 'leader-failover', capabilities };
  expect(showsTime({ ...branch, scenarioId: null }, false)).toBe(true);
  expect([showsTime(branch, false), showsTime(branch, true)]).toEqual([false, true]);
});

test('a few samples place every frame of a run with bursts and quiet periods', () => {
  const nowMs = Array.from({ length: 5_000 }, (_, at) => at + 9_000 * Math.floor(at / 777));
  const samples = withTimeSamples([], nowMs, 100).map((frame) => ({
    frame,
    ms: nowMs[frame] ?? 0,
  }));
  expect(samples.length).toBeLessThanOrEqual(200);
  expect(nowMs.map((_, frame) => Math.round(timeAt(samples, frame)))).toEqual(nowMs);
});
