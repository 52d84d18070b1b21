// npm run bench -- [--frames N] [--no-films]: measures what is promised, in Chromium, against the built page.
// Prints machine, sizes and figures beside their targets; misses do not fail it, since machines differ.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright';
import { preview } from 'vite';
import { buildAll } from './bench/build.mjs';
import { crowdedRun } from './bench/crowded-run.mjs';
import { measureExport } from './bench/export.mjs';
import * as gestures from './bench/gestures.mjs';
import { row, timeRows } from './bench/rows.mjs';
import { talk } from './bench/talk.mjs';
import { BUDGET_KB, firstFrames, gzipKb } from './first-frame.mjs';
import { recordScenarios } from './record/video.mjs';
import { watchMemory } from './record/memory.mjs';
import { optionsOf } from './record/options.mjs';
import { openSite } from './record/site.mjs';
import { importTypeScript } from './typescript.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const outDir = resolve(root, 'node_modules/.cache/isrscope/bench');
const frames = Number(process.argv[process.argv.indexOf('--frames') + 1]) || 100_000;
const SEEKS = 200;
const MOVES = 400;
/** Time between two pictures of a display at 60 Hz. */
const PICTURE_MS = 1000 / 60;
const { PROTOCOL_VERSION } = await importTypeScript('src/worker/protocol.ts');

await buildAll(root, outDir);
const server = await preview({
  root,
  logLevel: 'error',
  build: { outDir: join(outDir, 'page') },
  preview: { host: '127.0.0.1', port: 0 },
});
const url = server.resolvedUrls.local[0];
const profile = mkdtempSync(join(tmpdir(), 'isrscope-bench-'));
const installed = process.env.CHROMIUM_PATH ?? '/usr/bin/chromium';
const context = await chromium.launchPersistentContext(profile, {
  ...(existsSync(installed) ? { executablePath: installed } : {}),
  viewport: { width: 1280, height: 720 },
});
await context.addInitScript(gestures.installTools);
try {
  const [{ model }] = cpus();
  const version = context.browser().version();
  console.log(`${model}, ${cpus().length} cores, Node ${process.version}, Chromium ${version}`);
  console.log(`steady load; stored runs of ${frames} frames\n`);
  const models = await measureModels();
  await firstVisit();
  modelRows('MiniKafka, 3 brokers', models.miniKafka, 500_000);
  await storedRows('MiniKafka, 3 brokers', models.miniKafkaFile, 1000);
  modelRows('Kafka, 3 brokers', models.kafka3, 300_000);
  modelRows('Kafka, 5 brokers', models.kafka5, 300_000);
  await storedRows('Kafka, 3 brokers', models.kafkaFile);
  await stageRows(models.kafkaFile);
  await machineRows();
  await oracleRows();
  if (!process.argv.includes('--no-films')) {
    await exportRows();
    await filmRows();
  }
  printSizes();
} finally {
  await context.close();
  await server.close();
  rmSync(profile, { recursive: true, force: true });
}

function modelRows(name, figures, target) {
  console.log(name);
  row('model, events/s', figures.modelEventsPerSecond, '>=', target);
  row('whole run (views, history, invariants), events/s', figures.trackEventsPerSecond);
  row('time of an event at 1,000 frames, us', figures.firstMicroseconds);
  row(`time of an event at ${frames} frames, us`, figures.lastMicroseconds);
  row('growth of it', figures.lastMicroseconds / figures.firstMicroseconds, '<=', 1.3);
}

async function storedRows(name, file, restoreMs) {
  console.log(`${name}, stored`);
  const stored = await store(file, SEEKS);
  row('import and store, ms', stored.importMs);
  row(
    'restore from IndexedDB (worker start to reply), ms',
    stored.restoreMs,
    restoreMs && '<=',
    restoreMs,
  );
  timeRows('random frame, request to reply', stored.replyMs);
  timeRows('24 frames around it, request to reply', stored.nearMs);
  timeRows('one more command, to durable reply', stored.performMs);
  timeRows(
    'random frame, request to painted',
    await inRun(stored, gestures.seekAtRandom, SEEKS),
    16,
  );
}

/** What one sees of Kafka: a crowded stage, a run scrubbed from end to end, and every scenario opened. */
async function stageRows(file) {
  console.log('Kafka on the page');
  const run = JSON.parse(file);
  const crowded = await store(JSON.stringify(crowdedRun(run)));
  const { times, size } = await inRun(crowded, gestures.stepToAndFro);
  const alone = await inPage(`${url}alone/scripts/bench/stage.html`, (page) =>
    page.evaluate((given) => window.stepOnStage(given), { runId: crowded.runId, size }),
  );
  timeRows('stage of 5 brokers, 200 records, 40 messages, painted', alone, 8);
  timeRows('the whole page with it, key to painted', times);
  const commands = run.commands.slice(0, Math.ceil((run.commands.length * 5_000) / frames));
  const short = await store(JSON.stringify({ ...run, title: 'A shorter run', commands }));
  const { gaps, shown } = await inRun(short, gestures.scrubToTheEnd, MOVES);
  const late = gaps.filter((gap) => gap > 1.5 * PICTURE_MS).length;
  row(`${short.frames} frames scrubbed at 60 Hz: late pictures of ${MOVES}`, late, '<=', 0);
  row('pictures a second', (1000 * MOVES) / gaps.reduce((sum, gap) => sum + gap));
  row('pictures that show another frame', shown);
  const opened = await inPage(url, async (page) => {
    await page.getByTestId('scenarios').waitFor();
    return await page.evaluate(gestures.openEach);
  });
  timeRows(`${opened.length} scenarios opened`, opened);
  row('slowest, ms', Math.max(...opened), '<=', 150);
}

/** A yardstick: shared machines differ by a factor of two from day to day. */
async function machineRows() {
  console.log('This machine, without isrscope');
  const times = await inPage('about:blank', (page) => page.evaluate(gestures.paintPlainTexts));
  timeRows('100 plain SVG texts changed and painted', times);
}

/** The first half minute of a film of 1920x1080 at 30 frames a second. */
async function filmRows() {
  console.log('film, 1920x1080 at 30 frames a second');
  const site = await openSite(root, join(outDir, 'page'));
  const out = join(outDir, 'films');
  const memory = watchMemory();
  try {
    const args = ['slow-follower', '--size', '1920x1080', '--seconds', '30', '--out', out];
    const [work] = await recordScenarios(site, optionsOf(args), new AbortController().signal);
    const most = memory();
    row('seconds of work for a second of video', work.seconds / work.length, '<=', 2.5);
    row('size of a minute, MB', (work.bytes / 1e6 / work.length) * 60);
    if (most !== null) row('most memory of recorder and browsers, MB', most / 1e6);
  } finally {
    memory();
    await site.close();
  }
}

/** A film made in the page: one beat of Kafka at 1920x1080, 30 frames a second. */
async function exportRows() {
  console.log('Film of a Kafka scenario, exported from the page');
  const { film, before, most } = await measureExport(context, `${url}#/kafka/slow-follower/20`);
  row('work per second of film, s', film.workSeconds / film.filmSeconds, '<=', 1);
  row('file, MB a minute', (film.bytes / 1e6 / film.filmSeconds) * 60);
  if (most === null) return;
  row('most memory of the browser, all its processes, MB', most / 1e6);
  row('of that since the export began, MB', (most - before) / 1e6);
}

/** Replays all recorded Kafka runs. */
async function oracleRows() {
  const folder = resolve(root, 'src/models/kafka/oracle/recordings');
  const { main } = await importTypeScript('src/cli/oracle.ts');
  const lines = [];
  const start = performance.now();
  main(['kafka', folder], (line) => lines.push(line));
  console.log(`Kafka oracle: ${lines.at(-1)}`);
  row('whole oracle, s', (performance.now() - start) / 1000, '<=', 20);
}

/** A first visit stores every file of the page for use offline. Whoever has a stored run is past that. */
function firstVisit() {
  return inPage(url, (page) => page.evaluate(() => navigator.serviceWorker.ready.then(() => null)));
}

/** Answers what `use` does in a new page at an address. */
async function inPage(address, use) {
  const page = await context.newPage();
  await page.goto(address);
  const result = await use(page);
  await page.close();
  return result;
}

/** The same in a page of our origin in which nothing runs. An unknown address would be answered with isrscope. */
function inEmptyPage(use) {
  return inPage(`${url}icon.svg`, async (page) => {
    if ((await page.locator('script').count()) > 0) throw new Error('icon.svg is not there');
    return await use(page);
  });
}

/** Makes a gesture in the page of a stored run, without motion. */
function inRun({ runId, frames: count }, gesture, argument) {
  return inPage(`${url}#/run/${runId}/0`, async (page) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.locator('[data-idle="true"]').waitFor({ timeout: 30_000 });
    const last = await page.evaluate(() => window.bench.slider().ariaValueMax);
    if (Number(last) < count - 1) throw new Error(`the page shows ${last} of ${count} frames`);
    return await page.evaluate(gesture, argument);
  });
}

/** Models and pipelines in a worker of their own. */
function measureModels() {
  const body = readFileSync(join(outDir, 'model', 'model.js'), 'utf8');
  return inEmptyPage(async (page) => {
    await page.route('**/bench-model.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body }),
    );
    return await page.evaluate(
      (sizes) =>
        new Promise((done, failed) => {
          const worker = new Worker('/bench-model.js', { type: 'module' });
          worker.onmessage = ({ data }) => done(data);
          worker.onerror = ({ message }) => failed(new Error(message));
          worker.postMessage(sizes);
        }),
      { events: frames, fileFrames: frames },
    );
  });
}

/** Stores the run of a file; with `seeks` it is measured too, and grows by that. */
function store(file, seeks = 0) {
  const assets = readdirSync(join(outDir, 'page/assets'));
  const worker = `/assets/${assets.find((asset) => /^simulator\.worker.*\.js$/.test(asset))}`;
  return inEmptyPage((page) =>
    page.evaluate(talk, { worker, file, seeks, version: PROTOCOL_VERSION }),
  );
}

/** The size that `npm run size` limits, and the size of the whole build. */
function printSizes() {
  const dist = join(outDir, 'page');
  row('first frame of the largest lesson, gzip kB', firstFrames(dist)[0].kb, '<=', BUDGET_KB);
  const assets = readdirSync(join(dist, 'assets')).map((file) => join(dist, 'assets', file));
  row('everything that can be fetched, gzip kB', gzipKb(assets));
}
