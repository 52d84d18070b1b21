import type { Page } from '@playwright/test';
import { currentFrame, openEmbed } from './embedded-page';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';
import { storedWork } from './stored-work';

/** Everything that the browser stores for the page's origin. */
function storedData(page: Page) {
  return page.evaluate(async () => ({
    localStorage: Object.keys(localStorage),
    sessionStorage: Object.keys(sessionStorage),
    databases: (await indexedDB.databases()).map(({ name = '' }) => name).sort(),
    caches: await caches.keys(),
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    locks: ((await navigator.locks.query()).held ?? []).map(({ name }) => name),
  }));
}

test.describe('the storage of an embed', () => {
  test.use({ serviceWorkers: 'allow' });

  const NOTHING = {
    localStorage: [],
    sessionStorage: [],
    databases: [],
    caches: [],
    workers: 0,
    locks: [],
  };

  test('stays empty unless the URL has store=1', async ({ page }) => {
    await watchScheduling(page);
    await openEmbed(page, '&frame=12&theme=dark&lang=zh&parts=stage,sentence,timeline,panel');
    for (const key of ['ArrowRight', 'Shift+ArrowRight', 's', 's', '3', 'End', 'Home']) {
      await page.keyboard.press(key);
    }
    await page.getByTestId('stage').getByRole('button').first().click();
    // The playhead is saved after a delay, and the worker has done that by the time it answers the next request.
    await expectAtRest(page);
    await page.getByRole('slider').press('End');
    await expect.poll(() => currentFrame(page)).toBe(63);
    expect(await storedData(page)).toEqual(NOTHING);
    // With store=1, the same check finds stored data.
    await openEmbed(page, '&frame=12&store=1');
    await page.keyboard.press('ArrowRight');
    await expect
      .poll(() => storedData(page))
      .toMatchObject({ localStorage: [], databases: ['isrscope', 'isrscope-work'] });
    await expect.poll(() => storedWork(page, 'isrscope.progress/1')).toContain('begun');
    const kept = await storedData(page);
    expect(kept.locks).toHaveLength(1);
    expect(kept.workers).toBe(0);

    await test.step('the preferences of the main page do not apply', async () => {
      await page.evaluate(() =>
        Object.assign(localStorage, { 'isrscope.theme': 'dark', 'isrscope.language': 'zh' }),
      );
      await openEmbed(page, '');
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'system');
      await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    });
  });
});
