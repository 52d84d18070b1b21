// Bundles an entry file with Vite, then imports the bundle. Node's type stripping is not enough, because the sources
// import without file extensions, and their lessons and texts need Vite's plugins.
import { existsSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, runnerImport } from 'vite';

const root = fileURLToPath(new URL('..', import.meta.url));

export async function contentPlugins() {
  const load = async (name) =>
    (await runnerImport(resolve(root, `vite/${name}.ts`))).module[name]();
  return [await load('texts'), await load('lessons')];
}

/** The exports of a TypeScript file; `entry` is relative to the repository. */
export async function importTypeScript(entry) {
  const file = resolve(root, entry);
  if (!existsSync(file)) throw new Error(`there is no ${entry}`);
  // One folder per process: two runs at a time must not overwrite each other.
  const outDir = resolve(root, 'node_modules/.cache/isrscope', String(process.pid));
  const name = `${basename(file, '.ts')}.mjs`;
  try {
    await build({
      root,
      configFile: false,
      logLevel: 'warn',
      plugins: [contentPlugins()],
      build: {
        ssr: file,
        outDir,
        target: 'node26',
        sourcemap: 'inline',
        copyPublicDir: false,
        // One file, because the folder is gone by the time of a dynamic import.
        rolldownOptions: {
          checks: { bundlerTimings: false },
          output: { entryFileNames: name, codeSplitting: false },
        },
      },
    });
    return await import(pathToFileURL(resolve(outDir, name)).href);
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await importTypeScript(process.argv[2]).catch((error) => {
    if (error.name !== 'CatalogueError') throw error;
    console.error(error.message);
    process.exitCode = 1;
  });
}
