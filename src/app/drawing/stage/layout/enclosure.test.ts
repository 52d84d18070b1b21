import { polygonContains } from 'd3';
import { expect, test } from 'vitest';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import { cornersAround } from './enclosure';
import { centerOf } from './labels';
import { stageLayout } from './layout';
import { DESKTOP } from './testing/pictures';

const BROKERS = [1, 2, 3, 4];
const layout = stageLayout({ ...DESKTOP, brokers: BROKERS });
const EVERY_ISR = Array.from({ length: 16 }, (_, bits) =>
  BROKERS.filter((_, index) => (bits >> index) & 1),
);

function cornersOf(from: readonly number[], to: readonly number[], change: number) {
  const { lanes, cluster } = layout;
  const padding = layout.isrPadding;
  const bounds = { lanes, left: cluster.x, right: rightOf(cluster), spine: 6, padding };
  return cornersAround(bounds, { from, to, change });
}

function enclosed(from: readonly number[], to: readonly number[], change: number): number[] {
  const polygon = cornersOf(from, to, change).map(({ x, y }): [number, number] => [x, y]);
  return layout.lanes
    .filter(
      ({ box }) =>
        polygon.length > 0 && polygonContains(polygon, [centerOf(box).x, centerOf(box).y]),
    )
    .map(({ brokerId }) => brokerId);
}

test('the enclosure goes from the members of any ISR to those of any other', () => {
  for (const from of EVERY_ISR) {
    for (const to of EVERY_ISR) {
      expect(enclosed(from, to, 0)).toEqual(from);
      expect(enclosed(from, to, 1)).toEqual(to);
      const staying = from.filter((id) => to.includes(id));
      expect(enclosed(from, to, 0.5)).toEqual(expect.arrayContaining(staying));
    }
  }
});

test('it slides shut past the last member', () => {
  const [start = NaN, middle, end = NaN] = [0, 0.5, 1].map((change) =>
    Math.max(...cornersOf(BROKERS, [1, 2, 3], change).map(({ y }) => y)),
  );
  expect(start).toBeGreaterThan(bottomOf(layout.lanes[3]?.box ?? layout.cluster));
  expect(end).toBeLessThan(layout.lanes[3]?.box.y ?? NaN);
  expect(middle).toBeCloseTo((start + end) / 2);
});

test('a notch opens gradually for a broker between two members', () => {
  expect(enclosed(BROKERS, [1, 3, 4], 0.3)).toEqual(BROKERS);
  expect(enclosed(BROKERS, [1, 3, 4], 0.7)).toEqual([1, 3, 4]);
});

test('an ISR that passes from broker 1 to broker 3 never encloses broker 2', () => {
  const seen = [0, 0.2, 0.45, 0.55, 0.8, 1].map((change) => enclosed([1], [3], change));
  expect(seen).toEqual([[1], [1], [1], [3], [3], [3]]);
});
