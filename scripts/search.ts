// npm run search: the tests again, with more random cases and another seed. See CONTRIBUTING.md.
import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';

const { COUNT = '20', SEED = String(randomInt(2, 1_000_000)) } = process.env;
const filters = process.argv.slice(2);
const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--project=!package'];
const BUILD = ['node_modules/vite/bin/vite.js', 'build'];
const IMPATIENT_USER = ['node_modules/playwright/cli.js', 'test', 'impatient.spec.ts'];

const parts = filters.length > 0 ? [[...VITEST, ...filters]] : [VITEST, BUILD, IMPATIENT_USER];
const settings = `COUNT=${COUNT} SEED=${SEED}`;
console.log(`Searching with ${settings}`);
const env = { ...process.env, COUNT, SEED };
const results = parts.map((args) => spawnSync(process.execPath, args, { env, stdio: 'inherit' }));
if (results.some(({ status }) => status !== 0)) {
  console.error(`The search failed. ${settings} repeats it.`);
  process.exitCode = 1;
}
