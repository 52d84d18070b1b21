import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { fingerprint } from '#scripts/package/fingerprint.mjs';

/** Not in `dist`, which is published. */
const STAMP = 'node_modules/.cache/isrscope/dist-stamp';

const inputsOf = (root: string): string => `${fingerprint(root)} ${process.env['SITE_URL'] ?? ''}`;
const stampOf = (root: string, inputs: string): string =>
  `${inputs} ${fingerprint(root, ['dist'])}`;

/** Whether `dist` is a complete build of the sources as they are now, and has not changed since. */
export function isBuilt(root: string): boolean {
  const file = join(root, STAMP);
  return existsSync(file) && readFileSync(file, 'utf8') === stampOf(root, inputsOf(root));
}

/** Notes what `dist` was built from. It must follow every plugin that writes there. */
export function buildStamp(): Plugin {
  let root = '';
  let inputs = '';
  let isWritten = false;
  return {
    name: 'build-stamp',
    apply: ({ build }, { command, mode }) =>
      command === 'build' && mode === 'production' && build?.outDir === undefined,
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
      mkdirSync(dirname(join(root, STAMP)), { recursive: true });
      writeFileSync(join(root, STAMP), stampOf(root, inputs));
    },
  };
}
