import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';

const semver = createRequire(import.meta.url)('semver') as {
  subset(range: string, wider: string): boolean;
};

interface Manifest {
  readonly engines?: { readonly node?: string };
}

const read = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));
const range = (read('package.json') as Manifest).engines?.node ?? '';
const { packages } = read('package-lock.json') as { packages: Record<string, Manifest> };

test('every dependency accepts every version of Node that isrscope accepts', () => {
  const dependencies = Object.entries(packages).filter(([path]) => path !== '');
  const ranges = [...new Set(dependencies.map(([, { engines }]) => engines?.node ?? '*'))];
  expect(ranges.filter((one) => !semver.subset(range, one))).toEqual([]);
});

test('set-up rejects Node 26.2 before it installs anything, and names the supported versions', () => {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '26.2.0' })`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${pretend}`, 'scripts/setup.mjs'],
    { encoding: 'utf8' },
  );
  expect(status).toBe(1);
  expect(stdout).toBe('');
  expect(stderr).toMatch(/Node 26\.2\.0 is not supported.*26\.\d+\.\d+ or later/);
});
