// Runs the linters one after the other, until one fails.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { FRUGAL_NODE } from './tests/frugal.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
// Inlining costs the linters more time in the compiler than it saves.
const NODE_FLAGS = [...FRUGAL_NODE, '--no-turbo-inlining'];
const LINTERS = [
  ['eslint', 'eslint', '.', '--max-warnings', '0'],
  ['oxlint', 'oxlint', '--type-aware'],
  ['oxfmt', 'oxfmt', '--check'],
  ['dependency-cruiser', 'depcruise', 'src', '--config', '.dependency-cruiser.cjs'],
];

for (const [name, command, ...args] of LINTERS) {
  const folder = `${root}node_modules/${name}/`;
  const { bin } = JSON.parse(readFileSync(`${folder}package.json`, 'utf8'));
  const program = folder + (bin[command] ?? bin);
  const { status } = spawnSync(process.execPath, [...NODE_FLAGS, program, ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 1);
}
