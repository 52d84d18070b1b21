import { join } from 'node:path';
import { build } from 'vite';

/** Builds the page into `outDir/page`, and the worker that times the models into `outDir/model`. */
export async function buildAll(root, outDir) {
  const into = (folder) => ({ outDir: join(outDir, folder), emptyOutDir: true });
  await build({ root, logLevel: 'error', build: into('page') });
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      ...into('model'),
      copyPublicDir: false,
      target: 'es2022',
      rolldownOptions: {
        input: join(root, 'src/bench/model-bench.worker.ts'),
        output: { entryFileNames: 'model.js', codeSplitting: false },
      },
    },
  });
}
