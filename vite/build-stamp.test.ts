import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, type InlineConfig } from 'vite';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { buildStamp, isBuilt } from './build-stamp';

let root = '';
const write = (file: string, text: string) => {
  writeFileSync(join(root, file), text);
};
const run = (config: InlineConfig = {}) =>
  build({ root, configFile: false, logLevel: 'silent', plugins: [buildStamp()], ...config });

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'isrscope-stamp-')));
  mkdirSync(join(root, 'src'));
  write('index.html', '<script type="module" src="/src/main.js"></script>');
  write('src/main.js', 'console.log(1);');
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

test.each<[string, () => unknown]>([
  ['a source changes', write.bind(null, 'src/main.js', 'console.log(22);')],
  ['a source is added', write.bind(null, 'src/other.js', '')],
  ['a built file is damaged', write.bind(null, 'dist/index.html', '')],
  ['the site gets another URL', () => vi.stubEnv('SITE_URL', 'https://other.example/')],
  ['a build without articles replaces it', () => run({ mode: 'page' })],
])('a build is reused until %s', async (_, change) => {
  expect(isBuilt(root)).toBe(false);
  await run();
  write('README.md', 'No build reads this.');
  expect(isBuilt(root)).toBe(true);
  await change();
  expect(isBuilt(root)).toBe(false);
});

test('neither a failed build nor one into another folder counts', async () => {
  await run();
  write('src/main.js', 'console.log(');
  await expect(run()).rejects.toThrow();
  expect(isBuilt(root)).toBe(false);
  write('src/main.js', 'console.log(333);');
  await run({ build: { outDir: 'elsewhere' } });
  expect(isBuilt(root)).toBe(false);
});

test('the build of npm start is reused too, and says nothing about dist', async () => {
  const start = () => run({ mode: 'start', build: { outDir: 'started' } });
  await run();
  await start();
  expect([isBuilt(root), isBuilt(root, 'started')]).toEqual([true, true]);
  write('src/main.js', 'console.log(22);');
  expect(isBuilt(root, 'started')).toBe(false);
  await start();
  expect([isBuilt(root), isBuilt(root, 'started')]).toEqual([false, true]);
});
