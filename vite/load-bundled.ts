import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';

/** Loads a module of `src` for a plug-in. It is bundled first, because Node cannot resolve its imports without extensions. */
export async function loadBundled(entry: string): Promise<unknown> {
  const outDir = mkdtempSync(join(tmpdir(), 'isrscope-bundle-'));
  try {
    await build({
      root: fileURLToPath(new URL('..', import.meta.url)),
      configFile: false,
      logLevel: 'error',
      ssr: { noExternal: true },
      build: {
        ssr: entry,
        outDir,
        copyPublicDir: false,
        rolldownOptions: {
          output: { format: 'cjs', entryFileNames: 'bundle.cjs', codeSplitting: false },
        },
      },
    });
    return createRequire(import.meta.url)(join(outDir, 'bundle.cjs'));
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}
