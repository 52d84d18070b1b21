import { fork, type ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { on } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type InlineConfig, type Rolldown } from 'vite';
import type { Page, SitePart } from '#site/page';
import { documents } from './documents.ts';
import { previewPainter } from './previews.ts';
import { V8_FLAGS } from './v8-flags.ts';

export interface RenderedSite {
  readonly home: Page;
  readonly articles: readonly Page[];
  readonly stylesheet: string;
  readonly pageScript: string;
  readonly charts: SitePart['charts'];
  /** Those two, the fonts and the previews, by their paths. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
}

const PROCESSES_MAX = 4;

/** Bundles `src/site` for Node, and runs it. */
export async function renderSite(
  root: string,
  onprogress?: (share: number) => void,
): Promise<RenderedSite> {
  const folder = await mkdtemp(join(tmpdir(), 'isrscope-site-'));
  try {
    const files = new Map<string, string | Uint8Array>();
    let css = '';
    for (const file of await bundleRenderer(root, folder)) {
      if (file.type !== 'asset') continue;
      if (file.fileName.endsWith('.css'))
        css = String(file.source).replaceAll('url(/assets/', 'url(./');
      else files.set(file.fileName, file.source);
    }
    const pages: Page[] = [];
    const charts: [string, SitePart['charts'][string]][] = [];
    const [script, paint] = await Promise.all([bundlePageScript(root), previewPainter(css)]);
    await runJobs(join(folder, 'site.worker.mjs'), (part, share) => {
      onprogress?.(share);
      pages.push(...part.pages);
      charts.push(...Object.entries(part.charts));
      for (const [path, svg] of Object.entries(part.previews)) files.set(path, paint(svg));
    });
    const [home, ...articles] = pages.sort((one, other) => (one.path < other.path ? -1 : 1));
    if (home?.path !== '') throw new Error('The home page was not rendered.');
    const [stylesheet, pageScript] = [hashedName(css, 'css'), hashedName(script, 'js')];
    return {
      home,
      articles,
      stylesheet,
      pageScript,
      // Jobs end in any order, and a build must not depend on that.
      charts: Object.fromEntries(charts.sort(([one], [other]) => (one < other ? -1 : 1))),
      files: files.set(stylesheet, css).set(pageScript, script),
    };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Shares the site's jobs among a process for each core. */
async function runJobs(
  program: string,
  onresult: (part: SitePart, shareDone: number) => void,
): Promise<void> {
  const children = Array.from({ length: Math.min(PROCESSES_MAX, availableParallelism()) }, () =>
    fork(program, { execArgv: V8_FLAGS, serialization: 'advanced' }),
  );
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
  try {
    await Promise.all(children.map(work));
  } finally {
    for (const child of children) child.kill();
  }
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
    plugins: [svelte({ compilerOptions: { dev: false } }), documents()],
    ssr: { noExternal: true },
    build: {
      ssr: 'src/site/site.worker.ts',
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
async function bundlePageScript(root: string): Promise<string> {
  const [chunk] = await bundle(root, {
    build: {
      write: false,
      rolldownOptions: { checks: { bundlerTimings: false } },
      target: 'es2020',
      lib: { entry: 'src/site/page-script.ts', formats: ['iife'], name: 'page' },
    },
  });
  return chunk?.type === 'chunk' ? chunk.code : '';
}

function hashedName(content: string, extension: string): string {
  return `assets/site-${createHash('sha256').update(content).digest('hex').slice(0, 8)}.${extension}`;
}
