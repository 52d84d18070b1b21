import { expect, test } from 'vitest';
import { slowestFiles } from './slowest-files.mjs';

const spec = (file: string, ...durations: number[]) => ({
  file,
  tests: [{ results: durations.map((duration) => ({ duration })) }],
});

test('ranks unit and browser files together, and adds up a file’s tests and retries', () => {
  const unit = {
    testResults: [
      { name: '/repo/src/quick.test.ts', startTime: 100, endTime: 200 },
      { name: '/repo/src/slow.test.ts', startTime: 1_000, endTime: 5_000 },
    ],
  };
  const nested = { specs: [spec('page.spec.ts', 1_500, 1_000)] };
  const e2e = { suites: [{ specs: [spec('page.spec.ts', 2_000)], suites: [nested] }] };
  expect(slowestFiles({ unit, e2e }, { root: '/repo', count: 2 })).toEqual([
    '    4.5 s  e2e/page.spec.ts',
    '    4.0 s  src/slow.test.ts',
  ]);
});

test('lists nothing if no test ran', () => {
  expect(slowestFiles({ unit: null, e2e: null }, { root: '/repo', count: 10 })).toEqual([]);
});
