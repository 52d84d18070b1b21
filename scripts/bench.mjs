// Measures the built page in Chromium and prints Markdown tables. docs/performance.md explains the figures.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright';
import { preview } from 'vite';
import { requireChromium } from './browsers.mjs';
import { installTools } from './bench/in-page.mjs';
import { measureLive } from './bench/live.mjs';
import { measurePlayback } from './bench/playback.mjs';
import { comparisonReport, liveReport, ratioTable, table } from './bench/report.mjs';
import { FULL_SIZE, TINY_SIZE } from './bench/sizes.mjs';
import { buildPage } from './package/build.mjs';
import { importTypeScript } from './typescript.mjs';
import { FRUGAL_CHROMIUM } from './tests/frugal.mjs';

const USAGE = `npm run bench -- [parts] [options]

Without a part, all of them are measured.

  --features      each feature in the page, the command line and the library, at two sizes
  --play          the frames of a lesson that plays
  --live          live play, in a short and in a long run
  --articles      the first picture of an article against the player's, on a slow connection
  --recorder      the recorder's CPU time per moving second, and its memory against the video's length; needs espeak-ng
  --debrief       the debrief of ten minutes with three faults

  --only TEXT     with --features, only the features whose names contain TEXT
  --against DIR   with --play or --recorder, compare with the checkout in DIR, which must be built; can be repeated
  --built DIR     measure the page that is built in DIR, and do not build it
  --tiny          take every measurement once on the least input, to see that the benchmark works`;

const PARTS = {
  features: featuresReport,
  play: playbackReport,
  live: async () => liveReport(await measureLive(context, url, size)),
  articles: articlesReport,
  recorder: recorderReport,
  debrief: debriefReport,
};

const root = fileURLToPath(new URL('..', import.meta.url));
const options = readOptions();
const size = options.tiny ? TINY_SIZE : FULL_SIZE;
const workDir = mkdtempSync(join(tmpdir(), 'isrscope-bench-'));
const pageDir = options.built === undefined ? join(workDir, 'page') : resolve(options.built);
const servers = [];
let context;
let url;
try {
  if (options.built === undefined) await buildPage(pageDir);
  url = await serve(pageDir);
  context = await launch();
  console.log(describeMachine(context.browser()));
  for (const part of options.parts) console.log(`\n${await PARTS[part]()}`);
} finally {
  await context?.close();
  for (const server of servers) await server.close();
  rmSync(workDir, { recursive: true, force: true });
}

async function featuresReport() {
  const { buildLibrary } = await importTypeScript('scripts/package/library.ts');
  const { featuresTable } = await importTypeScript('scripts/bench/features/table.ts');
  const libraryDir = join(workDir, 'library');
  await buildLibrary(root, libraryDir);
  const [browser, { only }] = [context.browser(), options];
  const task = { root, workDir, libraryDir, browser, url, only, ...size.features };
  const [head, ...rows] = await featuresTable(task);
  return table(head, rows);
}

async function playbackReport() {
  const builds = [{ name: 'This build', url }];
  for (const name of options.against)
    builds.push({ name, url: await serve(resolve(name, 'dist')) });
  const urls = builds.map((build) => build.url);
  const figures = await measurePlayback(context, urls, size);
  return builds.length > 1
    ? comparisonReport(figures, builds)
    : ratioTable('Main-thread CPU time', 'cpu', figures);
}

async function articlesReport() {
  const { articlesTable } = await importTypeScript('scripts/bench/articles.ts');
  const [head, ...rows] = await articlesTable(context.browser(), url, options.tiny);
  return table(head, rows);
}

async function recorderReport() {
  const { recorderTable } = await importTypeScript('scripts/bench/recorder.ts');
  const { against, tiny: isTiny } = options;
  const [head, ...rows] = recorderTable({ root, pageDir, against, isTiny });
  return table(head, rows);
}

async function debriefReport() {
  const { debriefTable } = await importTypeScript('src/hosts/bench/debrief.ts');
  const [head, ...rows] = await debriefTable(size.simulation);
  return table(head, rows);
}

function readOptions() {
  try {
    const names = Object.keys(PARTS);
    const { values } = parseArgs({
      options: {
        ...Object.fromEntries(names.map((name) => [name, { type: 'boolean' }])),
        tiny: { type: 'boolean', default: false },
        built: { type: 'string' },
        only: { type: 'string', default: '' },
        against: { type: 'string', multiple: true, default: [] },
      },
    });
    const named = names.filter((name) => values[name]);
    const parts = named.length > 0 ? named : names;
    if (values.against.length > 0 && parts.some((part) => !['play', 'recorder'].includes(part)))
      throw new Error('--against works only with --play and --recorder.');
    const missing = [values.built ?? [], values.against.map((folder) => join(folder, 'dist'))]
      .flat()
      .find((folder) => !existsSync(join(folder, 'index.html')));
    if (missing !== undefined)
      throw new Error(`There is no built page in ${missing}. Run npm run build there first.`);
    return { ...values, parts };
  } catch (error) {
    console.error(`bench: ${error.message}\n\n${USAGE}`);
    process.exit(2);
  }
}

/** Each build gets its own port, and therefore its own storage. */
async function serve(outDir) {
  const server = await preview({
    root,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 0 },
  });
  servers.push(server);
  return server.resolvedUrls.local[0];
}

/** Uses a profile on disk, because a temporary context would keep IndexedDB in memory. */
async function launch() {
  const launched = await chromium.launchPersistentContext(join(workDir, 'profile'), {
    executablePath: requireChromium({ headlessShell: options.tiny }),
    args: options.tiny ? FRUGAL_CHROMIUM : [],
    viewport: { width: 1280, height: 720 },
    locale: 'en-US',
    // The download for offline use would compete with what is measured.
    serviceWorkers: 'block',
  });
  launched.setDefaultTimeout(120_000);
  await launched.addInitScript(installTools);
  return launched;
}

function describeMachine(browser) {
  const [{ model }] = cpus();
  return `${model.trim()}, ${cpus().length} cores, Node ${process.versions.node}, Chromium ${browser.version()}.`;
}
