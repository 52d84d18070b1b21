import { expect, test } from 'vitest';
import { linesOf, valueText } from './chart-lines';
import { layoutChart } from './layout/chart';

test('brokers with the same values share a line, and a silent one keeps its own with its gaps', () => {
  const metric = 'LeaderCount';
  const lines = linesOf(metric, [
    { metric, node: 1, values: [2, 2, 2, 2, 2] },
    { metric, node: 2, values: [2, null, null, 2, null] },
    { metric, node: 3, values: [2, 2, 2, 2, 2] },
    { metric: 'MaxLag', node: 1, values: [9, 9, 9, 9, 9] },
  ]);
  expect(lines).toMatchObject([
    { name: '1 and 3', look: null, gaps: [] },
    {
      name: 'broker 2',
      look: 1,
      gaps: [
        [1, 2],
        [4, 4],
      ],
    },
  ]);
});

test('a meter is drawn as a rate, which a restart does not make negative', () => {
  const metric = 'IsrShrinksPerSec';
  const [line] = linesOf(metric, [{ metric, node: 1, values: [4, 4, 8, null, 1, 1] }]);
  expect(line?.values).toEqual([0, 0, 2, null, 0.5, 0]);
});

test('a long uptime is given in hours', () => {
  expect(valueText('Uptime', 7_300_000)).toBe('2 h');
});

test('labels keep their distance and stay above the axis', () => {
  const lines = [0, 5, 0, 5].map((last) => ({ values: [0, last] }));
  expect(
    layoutChart(lines, 1, { width: 300, bottom: 116 }).placed.map(({ labelY }) => labelY),
  ).toEqual([10, 25, 101, 116]);
});
