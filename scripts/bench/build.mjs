import { join } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build } from 'vite';

/** Builds what is measured into `outDir`: the page (`page`), the stage alone (`page/alone`), the models (`model`). */
export async function buildAll(root, outDir) {
  const into = (folder) => ({ outDir: join(outDir, folder), emptyOutDir: true });
  const apart = (folder, rolldownOptions) =>
    build({
      root,
      base: './',
      configFile: false,
      logLevel: 'warn',
      plugins: [svelte()],
      worker: { format: 'es' },
      build: {
        ...into(folder),
        copyPublicDir: false,
        target: 'es2022',
        rolldownOptions,
      },
    });
  await build({ root, logLevel: 'warn', build: into('page') });
  await apart('page/alone', { input: join(root, 'scripts/bench/stage.html') });
  await apart('model', {
    input: join(root, 'src/bench/model-bench.worker.ts'),
    output: { entryFileNames: 'model.js', codeSplitting: false },
  });
}
