// Builds lib/, which is all that the npm package contains: the page, the library and the command line, with their dependencies bundled.
import { chmodSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { isBuilt } from '../../vite/build-stamp.ts';
import { importTypeScript, contentPlugins } from '../typescript.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The worker threads of the command line, which are entries of their own. */
export const WORKER_ENTRIES = { 'check-worker': 'src/tools/check/cli/check.worker.ts' };

export async function buildPackage() {
  const lib = join(root, 'lib');
  rmSync(lib, { recursive: true, force: true });
  if (isBuilt(root)) cpSync(join(root, 'dist'), join(lib, 'page'), { recursive: true });
  else await buildPage(join(lib, 'page'));
  const { buildLibrary } = await importTypeScript('scripts/package/library.ts');
  await buildLibrary(root, join(lib, 'library'));
  await buildCommandLine(
    { isrscope: 'scripts/package/bin.mjs', ...WORKER_ENTRIES },
    join(lib, 'cli'),
  );
  chmodSync(join(lib, 'cli/isrscope.js'), 0o755);
  await buildEncoder(join(lib, 'cli'));
}

/** Adds encoder.js to a folder. The recorder loads it into the browser, so it can record any build of the page. */
export async function buildEncoder(outDir) {
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      outDir,
      emptyOutDir: false,
      copyPublicDir: false,
      license: { fileName: 'encoder.LICENSES.md' },
      lib: { entry: 'src/hosts/recorder/in-browser.ts', formats: ['es'], fileName: 'encoder' },
      rolldownOptions: { output: { chunkFileNames: 'encoder-[name].js' } },
    },
  });
  // The AAC encoder contains a part of FFmpeg. Its worker stays a file that users can replace, as the LGPL asks, and its
  // README names the sources and says how to build them.
  const aac = join(root, 'node_modules/@mediabunny/aac-encoder');
  const copy = (from, to) =>
    cpSync(join(aac, from), join(outDir, 'encoder-aac', to), { recursive: true });
  copy('dist/bundles/mediabunny-aac-encoder.worker.js', 'worker.js');
  for (const name of ['LICENSE', 'README.md', 'licenses', 'src']) copy(name, name);
}

export async function buildPage(outDir, mode = 'production') {
  await build({ root, mode, logLevel: 'error', build: { outDir, emptyOutDir: true } });
}

export async function buildSingleFiles(outDir) {
  await build({ root, configFile: join(root, 'vite/single-file/config.ts'), build: { outDir } });
}

/** Bundles entries, given by output name, for Node. The result needs no package but Playwright, and that only to record. */
export async function buildCommandLine(entries, outDir) {
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [contentPlugins()],
    ssr: { noExternal: true, external: ['playwright', 'vite'] },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node26',
      copyPublicDir: false,
      license: { fileName: 'LICENSES.md' },
      rolldownOptions: {
        input: Object.fromEntries(
          Object.entries(entries).map(([name, file]) => [name, resolve(root, file)]),
        ),
        output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
      },
    },
  });
  // The cache in a checkout is below node_modules, where the project's own module type does not apply.
  writeFileSync(join(outDir, 'package.json'), '{ "type": "module" }\n');
}
