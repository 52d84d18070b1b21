import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { vitePreprocess } from '@sveltejs/vite-plugin-svelte';

const SOURCE = fileURLToPath(new URL('src', import.meta.url));
const components = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.svelte'))
  .sort()
  .map((path) => resolve(SOURCE, path));

/** Every template repeats the class that scopes its styles. A component's number is short and, unlike a short hash, unique. */
function scopeClassOf({ filename }) {
  const path = resolve(filename);
  // The development server can meet a component that is newer than the list.
  if (!components.includes(path)) components.push(path);
  return `s${components.indexOf(path).toString(36).padStart(2, '0')}`;
}

export default {
  preprocess: vitePreprocess(),
  compilerOptions: { runes: true, cssHash: scopeClassOf },
};
