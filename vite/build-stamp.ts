import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { fingerprint } from '#scripts/package/fingerprint.mjs';

/** The folder of each mode whose build is used again. `npm start` builds the page without the home page's still. */
export const BUILT_FOLDERS = { production: 'dist', start: 'node_modules/.cache/isrscope/start' };
type Mode = keyof typeof BUILT_FOLDERS;

/** Not in `dist`, which is published. */
const stampFile = (root: string, mode: Mode): string =>
  join(root, `node_modules/.cache/isrscope/${mode}-stamp`);

const inputsOf = (root: string): string => `${fingerprint(root)} ${process.env['SITE_URL'] ?? ''}`;
const stampOf = (root: string, mode: Mode, inputs: string): string =>
  `${inputs} ${fingerprint(root, [BUILT_FOLDERS[mode]])}`;

/** Whether the mode's folder is a complete build of the sources as they are now, and has not changed since. */
export function isBuilt(root: string, mode: Mode = 'production'): boolean {
  const file = stampFile(root, mode);
  return existsSync(file) && readFileSync(file, 'utf8') === stampOf(root, mode, inputsOf(root));
}

/** Notes what a folder was built from. It must follow every plugin that writes there. */
export function buildStamp(): Plugin {
  let root = '';
  let mode: Mode = 'production';
  let inputs = '';
  let isWritten = false;
  return {
    name: 'build-stamp',
    apply: ({ build }, { command, mode }) =>
      command === 'build' && mode in BUILT_FOLDERS && build?.outDir === undefined,
    config(_, env) {
      mode = env.mode as Mode;
      return { build: { outDir: BUILT_FOLDERS[mode] } };
    },
    configResolved(config) {
      ({ root } = config);
      // Taken first, so that a file that is saved during the build causes another.
      inputs = inputsOf(root);
    },
    writeBundle() {
      isWritten = true;
    },
    closeBundle() {
      if (!isWritten) return;
      mkdirSync(dirname(stampFile(root, mode)), { recursive: true });
      writeFileSync(stampFile(root, mode), stampOf(root, mode, inputs));
    },
  };
}
