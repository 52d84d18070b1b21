import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { satisfies } from './node-range.mjs';

const semver = createRequire(import.meta.url)('semver') as {
  satisfies(version: string, range: string): boolean;
};

interface Manifest {
  readonly engines?: { readonly node?: string };
}

const read = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));
const range = (read('package.json') as Manifest).engines?.node ?? '';
const { packages } = read('package-lock.json') as { packages: Record<string, Manifest> };
const versions = Array.from(
  { length: 16 * 40 },
  (_, n) => `${16 + Math.floor(n / 40)}.${n % 40}.0`,
);

test('set-up accepts exactly the versions of Node that every dependency accepts', () => {
  const dependencies = Object.entries(packages).filter(([path]) => path !== '');
  const ranges = [...new Set(dependencies.map(([, { engines }]) => engines?.node ?? '*'))];
  expect(versions.filter((version) => satisfies(version, range))).toEqual(
    versions.filter((version) => ranges.every((one) => semver.satisfies(version, one))),
  );
});

test('set-up rejects Node 22.11 before it installs anything, and names the supported versions', () => {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '22.11.0' })`;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${pretend}`, 'scripts/setup.mjs'],
    { encoding: 'utf8' },
  );
  expect(status).toBe(1);
  expect(stdout).toBe('');
  expect(stderr).toMatch(/Node 22\.11\.0 is not supported.*22 \(22\.\d+ or later\)/);
});
