import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a test of a site without a URL passes although SITE_URL is set', () => {
  const args = ['run', 'src/cli/export.test.ts', '-t', 'only as the URL of a public site'];
  const { status, stdout } = spawnSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', ...args, '--reporter=tap-flat'],
    { env: { ...process.env, SITE_URL: 'https://example.org/isrscope/' }, encoding: 'utf8' },
  );
  expect(status, stdout).toBe(0);
  expect(stdout).toMatch(/^ok .* of a public site # time/m);
});
