import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Plugin } from 'vite';
import { CACHE } from '../build-stamp.ts';
import { SINGLE_FILES } from '../site-paths.ts';

/** In a process of its own, because the development server's NODE_ENV would make it a development build. */
async function buildSingleFiles(root: string, outDir: string): Promise<void> {
  const vite = ['node_modules/vite/bin/vite.js', 'build', '--outDir', outDir];
  const building = promisify(execFile)(
    process.execPath,
    [...vite, '--config', 'vite/single-file/config.ts'],
    { cwd: root, env: { ...process.env, NODE_ENV: 'production' } },
  );
  const stop = (): boolean => building.child.kill();
  process.once('exit', stop);
  process.stderr.write((await building.finally(() => process.off('exit', stop))).stderr);
}

/** Adds the single files once the page is written, except in the mode `page`. */
export function singleFiles(): Plugin {
  return {
    name: 'single-files',
    apply: (_, { command, mode }) => command === 'build' && mode !== 'page',
    async closeBundle(error) {
      const { root, build } = this.environment.config;
      if (error === undefined) await buildSingleFiles(root, build.outDir);
    },
  };
}

/** The development server builds the single files when one is first requested, and again after a change. */
export function singleFilesOnRequest(): Plugin {
  return {
    name: 'single-files-on-request',
    apply: 'serve',
    configureServer({ config, middlewares, watcher }) {
      const folder = join(config.root, CACHE, 'single-files');
      let built: Promise<void> | undefined;
      watcher.on('change', () => (built = undefined));
      middlewares.use(({ url = '' }, response, next) => {
        const path = url.replace(/^\/|\?.*/g, '');
        if (!SINGLE_FILES.includes(path)) {
          next();
          return;
        }
        if (built === undefined) config.logger.info('Building isrscope.html ...');
        built ??= buildSingleFiles(config.root, folder);
        built
          .then(() => readFile(join(folder, path)))
          .then((html) => response.setHeader('Content-Type', 'text/html').end(html), next);
      });
    },
  };
}
