import { expect, type Frame, type Page } from '@playwright/test';

interface Watched {
  /** How many animation frames, timers and intervals are scheduled. */
  scheduled: () => number;
}

/** Keeps count of what the page has scheduled. A page that polls or loops always has something. */
export async function watchScheduling(page: Page): Promise<void> {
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

/** The number of timers, animation frames and running animations. */
export function work(page: Page | Frame): Promise<number> {
  return page.evaluate(() => {
    const running = document.getAnimations().filter(({ playState }) => playState === 'running');
    return (window as unknown as Watched).scheduled() + running.length;
  });
}

/** Waits until the page has nothing scheduled, so that nothing can happen later without new input. */
export async function expectAtRest(page: Page | Frame): Promise<void> {
  await expect.poll(() => work(page)).toBe(0);
}
