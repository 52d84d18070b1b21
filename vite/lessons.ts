import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import type * as Compiler from '#content/compiler/compile';
import { englishPathOf } from '#scripts/texts/lesson-path';

const DOCUMENT =
  /^(.*[\\/]src[\\/](?:content[\\/](?!essay)|locales[\\/].+[\\/](?:lessons|talks)[\\/]).*\.md)(?:\?(.*))?$/;

let compiler: Promise<typeof Compiler> | undefined;

/** Bundled on first use, since most scripts import no lesson, and Node cannot resolve its imports without extensions. */
async function loadCompiler(): Promise<typeof Compiler> {
  const outDir = mkdtempSync(join(tmpdir(), 'isrscope-lessons-'));
  try {
    await build({
      root: fileURLToPath(new URL('..', import.meta.url)),
      configFile: false,
      logLevel: 'error',
      ssr: { noExternal: true },
      build: {
        ssr: 'src/content/compiler/compile.ts',
        outDir,
        copyPublicDir: false,
        rolldownOptions: {
          output: { format: 'cjs', entryFileNames: 'compile.cjs', codeSplitting: false },
        },
      },
    });
    return createRequire(import.meta.url)(join(outDir, 'compile.cjs')) as typeof Compiler;
  } finally {
    rmSync(outDir, { recursive: true, force: true });
  }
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
