import { fork, type ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { on } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type InlineConfig, type Rolldown } from 'vite';
import type { SitePart } from '#hosts/site/page';
import { documents } from './documents.ts';
import { homeStyles, type HomeSources } from './home-styles.ts';
import { lessons } from './lessons.ts';
import { previewPainter } from './previews.ts';

/** The result of one job. The first part comes before any job, and has the files that every article loads. */
export interface RenderedPart extends Omit<SitePart, 'previews'> {
  readonly stylesheet: string;
  readonly pageScript: string;
  /** All but the pages, by their paths. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
  /** The share of the jobs that is done, from 0 to 1. */
  readonly progress: number;
}

const PROCESSES_MAX = 4;
/** In MB. Most objects of a replay die young, and with this much room few of them are ever copied. */
const ROOM_FOR_NEW_OBJECTS = '--min-semi-space-size=64';

/** Bundles `src/hosts/site` for Node, and runs it. Jobs end in any order. */
export async function renderSite(
  root: string,
  onpart: (part: RenderedPart) => void,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-site-'));
  const children: ChildProcess[] = [];
  const cleanUp = (): void => {
    for (const child of children) child.kill();
    rmSync(folder, { recursive: true, force: true });
  };
  process.on('exit', cleanUp);
  try {
    const assets = new Map<string, string | Uint8Array>();
    let css = '';
    for (const file of await bundleRenderer(root, folder)) {
      if (file.type !== 'asset') continue;
      if (file.fileName.endsWith('.css'))
        css = String(file.source).replaceAll('url(/assets/', 'url(./');
      else assets.set(file.fileName, file.source);
    }
    const [script, paint] = await Promise.all([bundleScript(root, 'page'), previewPainter(css)]);
    const names = {
      stylesheet: hashedName('site.css', css),
      pageScript: hashedName('site.js', script),
    };
    assets.set(names.stylesheet, css).set(names.pageScript, script);
    onpart({ ...names, pages: [], charts: {}, files: assets, progress: 0 });
    const program = join(folder, 'site.worker.mjs');
    // The page's modules read their preferences, and Node warns of each process that touches its localStorage.
    const execArgv = [...process.execArgv, '--no-experimental-webstorage', ROOM_FOR_NEW_OBJECTS];
    while (children.length < Math.min(PROCESSES_MAX, availableParallelism()))
      children.push(fork(program, { execArgv, serialization: 'advanced' }));
    await runJobs(children, ({ pages, charts, previews }, progress) => {
      const files = new Map(Object.entries(previews).map(([path, svg]) => [path, paint(svg)]));
      onpart({ ...names, pages, charts, files, progress });
    });
  } finally {
    process.off('exit', cleanUp);
    cleanUp();
  }
}

/** Shares the site's jobs among the processes. */
async function runJobs(
  children: readonly ChildProcess[],
  onresult: (part: SitePart, shareDone: number) => void,
): Promise<void> {
  let next = 0;
  let done = 0;
  const work = async (child: ChildProcess): Promise<void> => {
    child.send(next++);
    for await (const message of on(child, 'message', { close: ['exit'] })) {
      const [{ part, jobs }] = message as [{ part: SitePart | null; jobs: number }];
      if (part === null) return;
      child.send(next++);
      onresult(part, ++done / jobs);
    }
    throw new Error('A page of the site could not be rendered. The reason is above.');
  };
  await Promise.all(children.map(work));
}

async function bundle(root: string, config: InlineConfig) {
  const result = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ...config,
  });
  return [result as Rolldown.RolldownOutput].flat().flatMap(({ output }) => output);
}

function bundleRenderer(root: string, outDir: string) {
  return bundle(root, {
    plugins: [svelte({ compilerOptions: { dev: false } }), documents(), lessons()],
    ssr: { noExternal: true },
    build: {
      ssr: 'src/hosts/site/site.worker.ts',
      outDir,
      emptyOutDir: false,
      ssrEmitAssets: true,
      assetsInlineLimit: 0,
      cssCodeSplit: false,
      cssMinify: true,
      cssTarget: 'es2022',
      reportCompressedSize: false,
      rolldownOptions: {
        checks: { bundlerTimings: false },
        output: { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
      },
    },
  });
}

/** A classic script, because a module would run only after the first paint. */
async function bundleScript(root: string, name: 'home' | 'page'): Promise<string> {
  const [chunk] = await bundle(root, {
    build: {
      write: false,
      rolldownOptions: { checks: { bundlerTimings: false } },
      target: 'es2020',
      lib: { entry: `src/hosts/site/${name}-script.ts`, formats: ['iife'], name },
    },
  });
  return chunk?.type === 'chunk' ? chunk.code : '';
}

/** The files that `index.html` loads for its home page, by their paths. They are not the articles', which are much larger. */
export async function homeFiles(root: string, sources: HomeSources) {
  const css = homeStyles(sources);
  const script = await bundleScript(root, 'home');
  const names = {
    stylesheet: hashedName('home.css', css),
    pageScript: hashedName('home.js', script),
  };
  return {
    ...names,
    files: new Map([
      [names.stylesheet, css],
      [names.pageScript, script],
    ]),
  };
}

function hashedName(name: string, content: string): string {
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return `assets/${name.replace('.', `-${hash}.`)}`;
}
