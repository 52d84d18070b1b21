import { join } from 'node:path';
import { build } from 'vite';

/** Builds the worker that times the models. */
export async function buildModelWorker(root, outDir) {
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      outDir,
      emptyOutDir: true,
      copyPublicDir: false,
      target: 'es2022',
      rolldownOptions: {
        input: join(root, 'src/bench/model-bench.worker.ts'),
        output: { entryFileNames: 'model.js', codeSplitting: false },
      },
    },
  });
}
