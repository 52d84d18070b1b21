import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import type * as Compiler from '#content/compiler/compile';
import { englishPathOf } from '#scripts/texts/lesson-path';
import { loadBundled } from './load-bundled.ts';

const DOCUMENT =
  /^(.*[\\/]src[\\/](?:content[\\/](?!essay)|locales[\\/].+[\\/](?:lessons|talks)[\\/]).*\.md)(?:\?(.*))?$/;

let compiler: Promise<typeof Compiler> | undefined;

/** Called on first use, since most scripts import no lesson. */
function loadCompiler() {
  return loadBundled('src/content/compiler/compile.ts') as Promise<typeof Compiler>;
}

/** Turns the documents of the built-in lessons and talks into data. A mistake in one fails the build, with its line. */
export function lessons(): Plugin {
  return {
    name: 'lessons',
    enforce: 'pre',
    load: {
      filter: { id: DOCUMENT },
      async handler(id) {
        const [, path = '', query] = DOCUMENT.exec(id) ?? [];
        const asked = new URLSearchParams(query);
        if (asked.has('raw')) return null;
        const part = (['guide', 'article'] as const).find((each) => asked.has(each)) ?? 'lesson';
        const { compile } = await (compiler ??= loadCompiler());
        const read = (file: string) => {
          this.addWatchFile(file);
          return readFileSync(file, 'utf8');
        };
        const data = compile(path, part, read, englishPathOf(path));
        return { code: `export default ${JSON.stringify(data)};`, moduleType: 'js' };
      },
    },
  };
}
