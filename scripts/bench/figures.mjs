import { importTypeScript } from '../typescript.mjs';
import { crowdedRun } from './crowded-run.mjs';
import { installTools } from './in-page.mjs';
import { workerHeapBytes } from './memory.mjs';
import { act } from './sampler.mjs';
import { openWindow } from './windows.mjs';

const SCENARIO = '#/kafka/slow-follower/0';
/** The same scenario on both sides, so that both stages move in every frame. */
const SIDE_BY_SIDE = '#/compare/slow-follower~slow-follower/0';

/** Four brokers and six partitions. */
const CLUSTER = '#/kafka/topic-across-brokers/0';

const DRAGGED_LESSONS = [
  'follower-leaves-the-isr',
  'deposed-leader-is-fenced',
  'one-crash-many-partitions',
];

/** The first frames of the scenario are not animated. */
const PLAYBACK = { rounds: 40, roundsMin: 2 };

/** 0.6.0 rejects a run with these settings. The benchmark's files are of a version that may omit them. */
const NEWER_SETTINGS = ['exactLogStart', 'fencingEndsSession', 'epochBumpOnProposal'];

/** A repeatable sequence of fractions that covers 0 to 1 evenly, with a long jump between neighbours. */
const scattered = (round) => ((round + 1) * 0.618_033_988_75) % 1;

/** Measures the built page through its interface alone, so that any two builds can be compared. */
export class Figures {
  /** Each has a `name`, its `baseline` samples and a list of `samples` per build. The samples of a `continuous`
   * figure are consecutive display frames, whose elapsed time is only the display's interval. */
  figures = [];
  /** Each has a `name`, a `unit`, and `values` for the short and the long run of the first build. */
  growth = [];
  /** The playback frames of one run and of two runs side by side. Other builds may have no such page. */
  oneAndTwo = null;
  /** The same for the stage and the cluster view. */
  stageAndCluster = null;

  /** Blank windows that can be used again. */
  spareWindows = [];

  constructor(context, sampler, builds, size) {
    this.size = size;
    this.context = context;
    this.sampler = sampler;
    this.urls = builds.map(({ url }) => url);
  }

  /** `runFiles` has the texts of a short and a long run for each model, and `lengths` their numbers of frames. */
  async measureAll(runFiles, lengths) {
    await this.installOffline();
    await this.playback();
    if (this.urls.length === 1) {
      this.oneAndTwo = await this.playbackBeside(SIDE_BY_SIDE);
      this.stageAndCluster = await this.playbackBeside(CLUSTER);
    }
    const kafkaRuns = await this.longRuns('Kafka', runFiles.kafka, lengths);
    await this.longRuns('MiniKafka', runFiles.miniKafka, lengths);
    await this.dragging(kafkaRuns, lengths[1]);
    await this.draggingLessons();
    await this.draggingFault(runFiles.fault);
    if (this.urls.length === 1) await this.movingSliders();
    await this.crowdedStage(JSON.stringify(crowdedRun(JSON.parse(runFiles.kafka[0]))));
    if (this.urls.length === 1) await this.pressingControls();
    await this.openingScenarios();
    await this.firstVisit();
    const { figures, growth, oneAndTwo, stageAndCluster } = this;
    return { figures, growth, sideBySide: oneAndTwo, cluster: stageAndCluster };
  }

  /** Gets the first visit's download for offline use out of the way. */
  async installOffline() {
    if (this.size.serviceWorkers === 'block') return;
    await this.withPages(
      this.urls.map((url) => url + SCENARIO),
      async (pages) => {
        for (const page of pages) {
          await page.evaluate(() => navigator.serviceWorker.ready.then(() => null));
        }
      },
    );
  }

  async playback() {
    console.error('Measuring playback');
    const urls = this.urls.map((url) => url + SCENARIO);
    await this.withPages(urls, async (pages) => {
      const tasks = pages.map((page) => (key) => act(page, 'playFrame', key));
      const { baseline, samples } = await this.sampler.alternate(tasks, PLAYBACK);
      // Mixed together, their proportion would depend on the frame rate, and so would the median.
      const tagged = (wanted) => samples.map((list) => list.filter(({ tag }) => tag === wanted));
      const subject = 'Kafka with 3 brokers';
      this.figures.push(
        { name: `Playback frame, ${subject}`, continuous: true, baseline, samples: tagged() },
        { name: `Step to the next event, ${subject}`, baseline, samples: tagged('first') },
      );
    });
  }

  /** The playback frames of the ordinary stage and of another page. */
  async playbackBeside(hash) {
    console.error(`Measuring playback of ${hash}`);
    const [url] = this.urls;
    let frames;
    await this.withPages([url + SCENARIO, url + hash], async (pages) => {
      const tasks = pages.map((page) => (key) => act(page, 'playFrame', key));
      const { samples } = await this.sampler.alternate(tasks, PLAYBACK);
      frames = samples.map((list) => list.filter(({ tag }) => tag === undefined));
    });
    return frames;
  }

  /** Measures seeking, memory and restoring at both lengths. Returns the long run's URL in each build. */
  async longRuns(model, files, lengths) {
    console.error(`Measuring long runs of ${model}`);
    // The short run in every build comes first, then the long run in every build.
    const runs = [];
    for (const file of files) runs.push(...(await this.importRun(file)));
    const long = this.urls.length;
    const record = (action, { baseline, samples }) => {
      const name = `${action} a ${lengths[1].toLocaleString('en')}-frame run, ${model}`;
      this.figures.push({ name, baseline, samples: samples.slice(long) });
      const values = [samples[0], samples[long]].map((list) => list.map(({ elapsed }) => elapsed));
      this.growth.push({ name: `${action} a run, ${model}`, unit: 'ms', values });
    };

    await this.withPages(runs, async (pages) => {
      for (const [index, page] of pages.entries()) {
        await assertLength(page, lengths[index < long ? 0 : 1]);
      }
      const seeks = pages.map((page) => (key, round) => act(page, 'seek', key, scattered(round)));
      record('Random seek in', await this.sampler.alternate(seeks, { rounds: 60 }));
      const values = [];
      for (const page of [pages[0], pages[long]])
        values.push([(await workerHeapBytes(page)) / 1e6]);
      this.growth.push({ name: `Worker heap, ${model}`, unit: 'MB', values });
    });

    const restores = runs.map((url) => async (key) => {
      const page = await this.takeWindow(() => this.context.newPage());
      await timeLoad(page, url, key);
      await this.releaseWindow(page);
    });
    const restored = await this.sampler.alternate(restores, { rounds: 3, baselinesPerRound: 5 });
    record('Reload', restored);
    return runs.slice(long);
  }

  async dragging(runs, frames) {
    const rounds = 6;
    const moves = this.size.dragMoves;
    await this.measureInPages(
      { name: `Drag frame in a ${frames.toLocaleString('en')}-frame run, Kafka`, continuous: true },
      runs,
      { rounds, baselinesPerRound: 7 },
      (page, key, round) =>
        act(page, 'drag', key, { from: round / rounds, to: (round + 1) / rounds, moves }),
    );
  }

  /** Each lesson is crossed once forwards and once backwards, in sixths. */
  async draggingLessons() {
    const moves = this.size.dragMoves / 2;
    const edge = (round) => 1 - Math.abs(1 - round / 6);
    for (const id of DRAGGED_LESSONS.slice(0, this.size.lessonsMax)) {
      await this.measureInPages(
        { name: `Drag frame, ${id}`, continuous: true },
        this.urls.map((url) => `${url}#/kafka/${id}/0`),
        { rounds: 12, baselinesPerRound: 8 },
        (page, key, round) =>
          act(page, 'drag', key, { from: edge(round), to: edge(round + 1), moves }),
      );
    }
  }

  async draggingFault(file) {
    if (this.urls.length > 1) return;
    await this.measureInPages(
      { name: 'Dragging a fault in a five-minute run', continuous: true },
      await this.importRun(file),
      { rounds: 6, baselinesPerRound: 7 },
      async (page, key, round) => {
        // The timeline shows one page of a long run, and the fault is on the first.
        if (round === 0) await act(page, 'pressKey', '', 'ArrowRight');
        await act(page, 'dragFault', key, {
          pixels: 100 * (round + 1),
          moves: 2 * this.size.dragMoves,
        });
      },
    );
  }

  async movingSliders() {
    const { COURSE } = await importTypeScript('src/content/course/order.ts');
    for (const id of COURSE.slice(0, this.size.lessonsMax)) {
      await this.measureInPages(
        { name: `Move the slider, ${id}` },
        this.urls.map((url) => `${url}#/kafka/${id}/try`),
        { rounds: 40 },
        (page, key, round) => act(page, 'moveSlider', key, scattered(round)),
      );
    }
  }

  async pressingControls() {
    const controls = ['pause 3', 'pause 3', 'link 2 controller', 'link 2 controller'];
    await this.measureInPages(
      { name: 'Click a control in the running sandbox' },
      this.urls.map((url) => `${url}#/sandbox`),
      { rounds: 80 },
      (page, key, round) => act(page, 'pressControl', key, controls[round % controls.length]),
    );
  }

  async crowdedStage(file) {
    await this.measureInPages(
      { name: 'Step on a crowded stage, Kafka with 5 brokers' },
      await this.importRun(file),
      { rounds: 40 },
      async (page, key, round) => {
        if (round === 0) {
          await page.emulateMedia({ reducedMotion: 'reduce' });
          // Stay off the last frame, where the buttons that continue the run appear.
          for (const name of ['End', 'ArrowLeft']) await act(page, 'pressKey', '', name);
        }
        await act(page, 'pressKey', key, round % 2 === 0 ? 'ArrowLeft' : 'ArrowRight');
      },
    );
  }

  async openingScenarios() {
    await this.measureInPages(
      { name: 'Open a scenario from the list' },
      this.urls.map((url) => url + SCENARIO),
      { rounds: 40 },
      (page, key, round) => act(page, 'openScenario', key, scattered(round)),
    );
  }

  async firstVisit() {
    const name = 'First visit to a Kafka scenario';
    console.error(`Measuring: ${name}`);
    const visits = this.urls.map((url) => async (key) => {
      const viewport = { width: 1280, height: 720 };
      const fresh = await this.context.browser().newContext({ viewport, locale: 'en-US' });
      await fresh.addInitScript(installTools);
      const page = await fresh.newPage();
      await timeLoad(page, url + SCENARIO, key);
      await page.close();
      await fresh.close();
    });
    const measured = await this.sampler.alternate(visits, { rounds: 9, baselinesPerRound: 3 });
    this.figures.push({ name, ...measured });
  }

  /** Opens one URL per build and samples `task` in each of those pages. */
  async measureInPages(figure, urls, schedule, task) {
    console.error(`Measuring: ${figure.name}`);
    await this.withPages(urls, async (pages) => {
      const tasks = pages.map((page) => (key, round) => task(page, key, round));
      this.figures.push({ ...figure, ...(await this.sampler.alternate(tasks, schedule)) });
    });
  }

  /** Opens a run file in every build, and returns the URLs of its first frame. */
  async importRun(text) {
    const omitNewer = (name, value) => (NEWER_SETTINGS.includes(name) ? undefined : value);
    const json = this.urls.length === 1 ? text : JSON.stringify(JSON.parse(text), omitNewer);
    const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(json) };
    const runs = [];
    for (const url of this.urls) {
      await this.withPages([url + SCENARIO], async ([page]) => {
        await page.goto(`${url}#/work`);
        await page.getByLabel('Open a file').setInputFiles(file);
        await page.waitForURL(/#\/run\//);
        await idle(page);
        runs.push(page.url().replace(/\d+$/, '0'));
      });
    }
    return runs;
  }

  async withPages(urls, use) {
    const pages = [];
    for (const url of urls) {
      const page = await this.takeWindow(() => openWindow(this.context));
      await page.goto(url);
      await page.locator('svg.stage').first().waitFor();
      await idle(page);
      pages.push(page);
    }
    await use(pages);
    for (const page of pages) await this.releaseWindow(page);
  }

  async takeWindow(open) {
    return this.spareWindows.pop() ?? (await open());
  }

  async releaseWindow(page) {
    if (!this.size.reusesWindows) return await page.close();
    // The icon has the page's origin, so the window keeps its process.
    await page.goto(new URL('icon.svg', page.url()).href);
    this.spareWindows.push(page);
  }
}

function idle(page) {
  return page.locator('[data-idle="true"]').waitFor();
}

/** The page falls back to another run if it cannot restore one, which would make the figures meaningless. */
async function assertLength(page, frames) {
  const last = await act(page, 'lastFrame');
  if (last < frames - 1 || last > frames * 1.1) {
    throw new Error(`Expected a run of about ${frames} frames, but the page shows ${last + 1}.`);
  }
}

async function timeLoad(page, url, key) {
  await page.goto(url, { waitUntil: 'commit' });
  await act(page, 'load', key);
}
