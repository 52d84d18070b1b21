import type { Plugin } from 'vite';

const SOURCE = /\/src\/.*\.ts$/;
/** Vitest's name for the object that holds a module's exports. */
const EXPORTS = '__vite_ssr_exports__';
// V8 keeps the object as a slow hash table until it has served as a prototype.
const EPILOGUE = `
for (const [name, value] of Object.entries(${EXPORTS})) Object.defineProperty(${EXPORTS}, name, { value });
Object.create(${EXPORTS}).name;`;

/**
 * Vitest reads every imported name through a getter, which slows down every test that runs a model.
 * This replaces the getters with their values once a module has run. A module that can reassign an export keeps them.
 */
export function plainExports(): Plugin {
  return {
    name: 'plain-exports',
    enforce: 'post',
    transform(code, id) {
      if (!SOURCE.test(id) || id.includes('node_modules') || /^export let /m.test(code))
        return null;
      return { code: code + EPILOGUE, map: null };
    },
  };
}
