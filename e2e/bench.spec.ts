import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';

test('every part of the benchmark prints a table of figures', async () => {
  const args = ['scripts/bench.mjs', '--tiny', '--built', 'dist', '--only', 'Open a run'];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const tables = stdout.split('\n\n').filter((text) => text.startsWith('|'));
  expect(tables).not.toEqual([]);
  for (const table of tables) {
    const [, , ...rows] = table.trim().split('\n');
    expect(rows, table).not.toEqual([]);
    for (const row of rows) expect(row).toMatch(/\| -?\d/);
  }
  expect(stdout).not.toMatch(/undefined|NaN|unknown/);
});
