import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type InlineConfig, type Rolldown } from 'vite';
import type { Site } from '../src/site/page.ts';
import { documents } from './documents.ts';
import { previewPainter } from './previews.ts';

export interface RenderedSite extends Omit<Site, 'previews'> {
  readonly stylesheet: string;
  readonly pageScript: string;
  /** Those two, the fonts and the previews, by their paths. */
  readonly files: ReadonlyMap<string, string | Uint8Array>;
}

/** Bundles `src/site` for Node, and runs it. */
export async function renderSite(root: string): Promise<RenderedSite> {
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
    const worker = new Worker(join(folder, 'site.worker.mjs'));
    const [[{ previews, ...pages }], script, paint] = await Promise.all([
      once(worker, 'message') as Promise<[Site]>,
      bundlePageScript(root),
      previewPainter(css),
    ]);
    for (const [path, svg] of Object.entries(previews)) files.set(path, paint(svg));
    const [stylesheet, pageScript] = [hashedName(css, 'css'), hashedName(script, 'js')];
    return {
      ...pages,
      stylesheet,
      pageScript,
      files: files.set(stylesheet, css).set(pageScript, script),
    };
  } finally {
    await rm(folder, { recursive: true, force: true });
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
        checks: { pluginTimings: false },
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
      target: 'es2020',
      lib: { entry: 'src/site/page-script.ts', formats: ['iife'], name: 'page' },
    },
  });
  return chunk?.type === 'chunk' ? chunk.code : '';
}

function hashedName(content: string, extension: string): string {
  return `assets/site-${createHash('sha256').update(content).digest('hex').slice(0, 8)}.${extension}`;
}
