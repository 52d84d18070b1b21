import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { labelWidth } from './layout';
import { frameScale } from './scale';
import { namesAbove, withDotsApart } from './step-names';
import type { Marker } from './steps';

const NAMES = ['Broker 2 is elected', 'Request is fenced', 'Log is truncated', 'ISR expands'];

function markersAt(xs: readonly number[]): Marker[] {
  return xs.map((x, frame) => {
    const rank = frame % NAMES.length;
    const name = NAMES[rank] ?? '';
    return { frame, x, name, rank, kind: 'event', tone: 'bad', hasQuestion: false };
  });
}

test('steps of the same ms each get a dot and a name', () => {
  const scale = frameScale({ left: 80, width: 1_000, frames: 100 });
  const markers = withDotsApart(markersAt([600, 600, 600, 600]), scale);
  expect(markers.map(({ x }) => x)).toEqual([583.5, 594.5, 605.5, 616.5]);
  expect(namesAbove(markers, scale).map(({ name }) => name)).toEqual(NAMES);
});

test('names are whole, apart and inside the timeline, and the current step always has its own', async () => {
  const shares = fc.array(fc.nat(100), { minLength: 1, maxLength: 40 });
  await fc.assert(
    fc.property(shares, fc.integer({ min: 220, max: 1_300 }), (percents, width) => {
      const scale = frameScale({ left: 80, width, frames: 100 });
      const xs = percents.map((percent) => 80 + (width * percent) / 100).sort((a, b) => a - b);
      const markers = withDotsApart(markersAt(xs), scale);
      for (const current of markers) {
        const labels = namesAbove(markers, scale, current);
        expect(labels.map(({ frame }) => frame)).toContain(current.frame);
        labels.forEach(({ name, left, right }, at) => {
          expect(right - left).toBeGreaterThan(labelWidth(name));
          expect(left + 0.001).toBeGreaterThanOrEqual(labels[at - 1]?.right ?? 0);
          expect(right).toBeLessThanOrEqual(scale.right + 14.001);
        });
      }
    }),
    { seed: 1, numRuns: 40 },
  );
});
