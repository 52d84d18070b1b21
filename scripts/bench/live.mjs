import { importTypeScript } from '../typescript.mjs';
import { workerHeapBytes } from './memory.mjs';
import { openRun, withPages } from './pages.ts';

const ROUNDS = 3;

/**
 * Plays a short and a long live run in turns, at normal speed. `lengths` are their numbers of events.
 * Returns the rows of a growth table, and an estimate for an hour of play.
 */
export async function measureLive(context, url, { liveLengths: lengths, roundsMax, livePlayMs }) {
  console.error('Measuring live play');
  const { liveRunFile, measureLiveFrames } = await importTypeScript(
    'src/hosts/bench/live-bench.ts',
  );
  const times = measureLiveFrames(lengths);
  const urls = [];
  for (const frames of lengths) urls.push(await openRun(context, url, liveRunFile(frames)));
  const cpu = [[], []];
  const rates = [];
  const heaps = [];
  await withPages(context, urls, async (pages) => {
    for (let round = 0; round < Math.min(ROUNDS, roundsMax); round += 1) {
      for (const [index, page] of pages.entries()) {
        const { cpuMs, paints, events } = await play(page, livePlayMs);
        cpu[index].push(cpuMs / paints);
        rates.push(events / livePlayMs);
      }
    }
    for (const page of pages)
      heaps.push((await workerHeapBytes(page)) + (await pageHeapBytes(page)));
  });
  const bytesPerEvent = (heaps[1] - heaps[0]) / (lengths[1] - lengths[0]);
  const eventsPerHour = (3_600_000 * rates.reduce((sum, rate) => sum + rate, 0)) / rates.length;
  return {
    lengths,
    growth: [
      { name: 'Live frame in the engine', unit: 'µs', values: times },
      { name: 'Live display frame, main-thread CPU', unit: 'ms', values: cpu },
      { name: 'Heap of page and worker', unit: 'MB', values: heaps.map((bytes) => [bytes / 1e6]) },
    ],
    bytesPerEvent,
    eventsPerHour,
    hourBytes: heaps[0] + bytesPerEvent * (eventsPerHour - lengths[0]),
  };
}

async function play(page, playMs) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable');
  const read = async () => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    const frame = await page
      .getByRole('slider', { name: 'Timeline' })
      .getAttribute('aria-valuenow');
    return { cpuMs: 1_000 * metrics.find(({ name }) => name === 'ThreadTime').value, frame };
  };
  await page.getByRole('button', { name: 'Speed and frames' }).click();
  await page.getByRole('button', { name: 'Go live' }).click();
  await page.keyboard.press('Escape');
  await page.getByTestId('pace').getByText(/live$/).waitFor();
  const before = await read();
  const paints = await page.evaluate(async (ms) => {
    const end = performance.now() + ms;
    let count = 1;
    while ((await new Promise(requestAnimationFrame)) < end) count += 1;
    return count;
  }, playMs);
  const after = await read();
  await page.getByRole('button', { name: 'Pause (Space)' }).click();
  await cdp.detach();
  return { cpuMs: after.cpuMs - before.cpuMs, paints, events: after.frame - before.frame };
}

async function pageHeapBytes(page) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('HeapProfiler.collectGarbage');
  const { usedSize } = await cdp.send('Runtime.getHeapUsage');
  await cdp.detach();
  return usedSize;
}
