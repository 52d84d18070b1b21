import { expect, test } from 'vitest';
import { linesOf, valueText } from './chart-lines';
import { layoutChart } from './layout/chart';

test('each broker has a line, and a silent one has gaps', () => {
  const metric = 'LeaderCount';
  const lines = linesOf(metric, [
    { metric, node: 1, values: [2, 2, 2, 2, 2] },
    { metric, node: 2, values: [2, null, null, 2, null] },
    { metric: 'MaxLag', node: 1, values: [9, 9, 9, 9, 9] },
  ]);
  expect(lines).toMatchObject([
    { name: 'broker 1', gaps: [] },
    {
      name: 'broker 2',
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

test('rows share one scale, do not overlap, and end with their data', () => {
  const lines = [{ values: [0, 4, 4] }, { values: [2, 2, null] }];
  const { rows } = layoutChart(lines, 2, { width: 330, height: 94 });
  expect(rows.map(({ outline }) => outline)).toEqual([
    'M78,47L168,47L168,7L258,7L258,7',
    'M78,74L168,74L168,74',
  ]);
});
