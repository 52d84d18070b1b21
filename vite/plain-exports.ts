import type { Plugin } from 'vite';

// The loop is V8's cue to give the exports fixed places, as it does for any prototype, so that calls can be inlined.
const SETTLE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
for (const name in Object.create(__vite_ssr_exports__)) break;
`;

/**
 * For tests. Vitest makes each use of an import a call of a getter, which slows the models down. This replaces a module's
 * getters by their values once the module has run. That is safe because no module in src/ reassigns an export.
 */
export function plainExports(): Plugin {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform(code, id) {
      const isProduct = /\/src\/.*\.ts$/.test(id) && !/\/node_modules\/|\.test\.ts$/.test(id);
      return isProduct ? { code: code + SETTLE, map: null } : null;
    },
  };
}
