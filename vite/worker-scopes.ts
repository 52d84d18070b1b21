import type { Plugin } from 'vite';

/**
 * For src/app/testing/inline-worker.ts, which runs workers in the test's own thread. It imports an entry as
 * `NAME.worker.ts?scope=N`, and this gives each such copy its own `self`.
 */
export function workerScopes(): Plugin {
  return {
    name: 'worker-scopes',
    enforce: 'post',
    transform(code, id) {
      const [, scope] = /\.worker\.ts\?scope=(\d+)$/.exec(id) ?? [];
      if (scope === undefined) return null;
      return { code: `const self = globalThis.workerScopes[${scope}]; ${code}`, map: null };
    },
  };
}
