import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';

/** The other two parts only time what the tests of the package and of the recorder do, and cost several times as much. */
const PARTS = ['--play', '--live', '--articles', '--debrief'];

test('the benchmark prints a table of figures for each part that it is asked for', async () => {
  const args = ['scripts/bench.mjs', '--tiny', '--built', 'dist', ...PARTS];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const tables = stdout.split('\n\n').filter((text) => text.startsWith('|'));
  expect(tables).toHaveLength(PARTS.length);
  for (const table of tables) {
    const [, , ...rows] = table.trim().split('\n');
    expect(rows, table).not.toEqual([]);
    for (const row of rows) expect(row).toMatch(/\| -?\d/);
  }
  expect(stdout).not.toMatch(/undefined|NaN|unknown/);
});
