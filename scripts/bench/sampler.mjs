import { openWindow } from './pages.ts';

const MARK = 'bench:';

/** Calls a method of `window.bench` (in-page.mjs). */
export function act(page, method, key) {
  return page.evaluate(([name, ...rest]) => window.bench[name](...rest), [method, key]);
}

/** Takes samples in turn with the baseline, so that a change in the machine's speed affects both alike. */
export class Sampler {
  static async open(context) {
    const page = await openWindow(context);
    // The window's first document is older than the context's init script.
    await page.goto('data:text/html,<!doctype html>');
    return new Sampler(context.browser(), page);
  }

  constructor(browser, baselinePage) {
    this.browser = browser;
    this.baselinePage = baselinePage;
  }

  /**
   * Runs every task once per round. A task is `(key) => Promise` and ends its samples with that key. Returns
   * `{ baseline, samples }`, with a list of samples for each task. A sample has `cpu` and `elapsed` in ms, and
   * a `tag` if it ended with `key:tag`.
   */
  async alternate(tasks, rounds) {
    const baseline = (key) => act(this.baselinePage, 'baseline', key);
    const all = [baseline, ...tasks];
    // Only a trace gives the CPU time of a thread. With this one category, it records little but our marks.
    await this.browser.startTracing(undefined, { categories: ['-*', 'blink.user_timing'] });
    for (let round = 0; round < rounds; round += 1) {
      for (let turn = 0; turn < all.length; turn += 1) {
        // Rotate the order, so that no task is always the first of its round.
        const index = (round + turn) % all.length;
        await all[index](String(index));
      }
    }
    const { traceEvents } = JSON.parse(await this.browser.stopTracing());
    const lists = samplesByTask(traceEvents, all.length);
    if (lists.some((list) => list.length < rounds)) {
      throw new Error('The trace has fewer samples than were taken.');
    }
    return { baseline: lists[0], samples: lists.slice(1) };
  }
}

/** A mark's `ts` is the clock time and its `tts` the thread's CPU time, both in microseconds. */
function samplesByTask(traceEvents, taskCount) {
  const lists = Array.from({ length: taskCount }, () => []);
  const previousByProcess = new Map();
  const marks = traceEvents.filter(({ name }) => name.startsWith(MARK));
  for (const mark of marks.sort((one, other) => one.ts - other.ts)) {
    const previous = previousByProcess.get(mark.pid);
    previousByProcess.set(mark.pid, mark);
    const [, key, tag] = mark.name.split(':');
    if (key === '' || previous === undefined) continue;
    lists[Number(key)].push({
      tag,
      cpu: (mark.tts - previous.tts) / 1000,
      elapsed: (mark.ts - previous.ts) / 1000,
    });
  }
  return lists;
}
