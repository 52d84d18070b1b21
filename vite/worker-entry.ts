import { basename } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Keeps the entry of a worker out of every import. WebKit evaluates a worker's entry a second time when a chunk imports
 * it, and that second copy takes over `onmessage` with none of the first one's state. So the entry stays alone in its
 * file, everything that it imports statically goes into `NAME.worker-main`, and the build fails if that is not enough.
 */
export function workerEntry(): Plugin {
  let entry = '';
  return {
    name: 'worker-entry',
    options({ input }) {
      if (typeof input !== 'string') throw new Error('A worker must have exactly one entry.');
      entry = basename(input, '.ts');
    },
    outputOptions(options) {
      const main = {
        name: `${entry}-main`,
        tags: ['$initial' as const],
        test: (id: string) => basename(id, '.ts') !== entry,
      };
      const others = typeof options.codeSplitting === 'object' ? options.codeSplitting.groups : [];
      return { ...options, codeSplitting: { groups: [main, ...(others ?? [])] } };
    },
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const entryFile = chunks.find(({ isEntry }) => isEntry)?.fileName ?? '';
      const importers = chunks
        .filter(({ imports, dynamicImports }) =>
          [...imports, ...dynamicImports].includes(entryFile),
        )
        .map(({ fileName }) => fileName);
      if (importers.length > 0) {
        this.error(`WebKit would run ${entry} twice, because of ${importers.join(', ')}.`);
      }
    },
  };
}
