import { readdirSync } from 'node:fs';
import { loadSvelteConfig } from '@sveltejs/vite-plugin-svelte';
import { compile } from 'svelte/compiler';
import { expect, test } from 'vitest';

test('no two components share the class that scopes their styles', async () => {
  const config = await loadSvelteConfig();
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.svelte'))
    .map((path) => `src/${path}`);
  const styles = [...files, 'src/New.svelte'].map(
    (filename) =>
      compile('<p></p><style>p { margin: 0 }</style>', { ...config?.compilerOptions, filename }).css
        ?.code,
  );
  expect(new Set(styles).size).toBe(files.length + 1);
});
