import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const OWN_LIMIT =
  /\b(timeout|testTimeout): \d|vi\.wait(Until|For)\(|test\.(setTimeout|slow)\(|^ *\},\s+\d+_000,?\s*\);/m;

test.each([
  'await expect.poll(read, { timeout: 30_000 }).toBe(1);',
  'await vi.waitUntil(read);',
  'test.setTimeout(90_000);',
  '}, 60_000);',
])('%s sets a limit', (code) => {
  expect(code).toMatch(OWN_LIMIT);
});

test('no test has a time limit of its own, which a busy machine could exceed', () => {
  const files = ['src', 'e2e', 'compatibility', 'scripts', 'vite']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    )
    .filter((path) => /(\.test|\.spec|testing[\\/].*)\.ts$/.test(path));
  expect(files.filter((path) => OWN_LIMIT.test(readFileSync(path, 'utf8'))).sort()).toEqual(
    ['time-limits.test.ts', 'wait-until.ts'].map((name) => join('src/testing', name)),
  );
});
