import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, type Plugin } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { workerEntry } from './worker-entry';

/** Builds a worker whose entry and lazy chunk share a module, and returns the names of the built files. */
async function builtWith(plugin: () => Plugin): Promise<string[]> {
  const root = mkdtempSync(join(tmpdir(), 'isrscope-worker-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true });
  });
  const sources = {
    'index.html': '<script type="module" src="./page.ts"></script>',
    'page.ts': `new Worker(new URL('./job.worker.ts', import.meta.url), { type: 'module' });`,
    'job.worker.ts': `import { runs } from './state'; onmessage = () => import('./lazy').then(() => postMessage(runs));`,
    'lazy.ts': `import { runs } from './state'; runs.push(1);`,
    'state.ts': 'export const runs = [0];',
  };
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(root, name), text);
  const worker = { format: 'es' as const, plugins: () => [plugin()] };
  await build({ root, configFile: false, logLevel: 'silent', worker });
  return readdirSync(join(root, 'dist/assets'));
}

test('what a worker’s entry shares with a chunk is in a file of its own', async () => {
  expect(await builtWith(workerEntry)).toContainEqual(expect.stringMatching(/^job\.worker-main-/));
});

test('the build fails if a chunk imports a worker’s entry', async () => {
  const withoutSplitting = (): Plugin => ({ ...workerEntry(), outputOptions: () => null });
  await expect(builtWith(withoutSplitting)).rejects.toThrow(/job\.worker twice, because of .*lazy/);
});
