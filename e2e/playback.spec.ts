import type { Page } from '@playwright/test';
import { expect, test } from './simulator-page';

interface Watched {
  /** How many animation frames, timers and intervals are scheduled. */
  scheduled: () => number;
}

/** Keeps count of what the page has scheduled. A page that polls or loops always has something. */
async function watchScheduling(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const pending = new Set<string>();
    const pairs = [
      ['requestAnimationFrame', 'cancelAnimationFrame'],
      ['setTimeout', 'clearTimeout'],
      ['setInterval', 'clearInterval'],
    ] as const;
    for (const [start, cancel] of pairs) {
      const schedule: (run: (time: unknown) => void, ms?: number) => number =
        window[start].bind(window);
      const unschedule: (id: number) => void = window[cancel].bind(window);
      Object.assign(window, {
        [start]: (callback: (time: unknown) => void, ms?: number) => {
          const id = schedule((time: unknown) => {
            if (start !== 'setInterval') pending.delete(`${start} ${id}`);
            callback(time);
          }, ms);
          pending.add(`${start} ${id}`);
          return id;
        },
        [cancel]: (id: number) => {
          pending.delete(`${start} ${id}`);
          unschedule(id);
        },
      });
    }
    Object.assign(window, { scheduled: () => pending.size } satisfies Watched);
  });
}

function work(page: Page): Promise<number> {
  return page.evaluate(() => {
    const running = document.getAnimations().filter(({ playState }) => playState === 'running');
    return (window as unknown as Watched).scheduled() + running.length;
  });
}

test('a paused page has no animation frame, timer or running animation', async ({
  simulator,
  page,
}) => {
  await watchScheduling(page);
  await simulator.enableAnimation();
  await simulator.open('#/kafka/slow-follower/1');
  await expect.poll(() => work(page)).toBe(0);

  await page.keyboard.press('Space');
  await expect.poll(() => simulator.frame()).toBeGreaterThan(2);
  expect(await work(page)).toBeGreaterThan(0);

  await simulator.press('Space');
  await expect.poll(() => work(page)).toBe(0);
});
