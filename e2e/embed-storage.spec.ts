import type { Page } from '@playwright/test';
import { MINIKAFKA_SCENARIO, currentFrame, openEmbed, KAFKA_SCENARIO } from './embedded-page';
import { expect, test } from './simulator-page';
import { staticHost } from './static-host';

/** Everything that the browser stores for the page's origin. */
function storedData(page: Page) {
  return page.evaluate(async () => ({
    localStorage: Object.keys(localStorage),
    sessionStorage: Object.keys(sessionStorage),
    databases: (await indexedDB.databases()).map(({ name }) => name),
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
    await openEmbed(page, '&frame=12&theme=dark&lang=zh&parts=stage,sentence,timeline,panel');
    for (const key of ['ArrowRight', 'Shift+ArrowRight', 's', 's', '3', 'End', 'Home']) {
      await page.keyboard.press(key);
    }
    await page.getByTestId('stage').getByRole('button').first().click();
    // Longer than the delay before the playhead is saved.
    await page.waitForTimeout(600);
    expect(await storedData(page)).toEqual(NOTHING);
    // With store=1, the same check finds stored data.
    await openEmbed(page, '&frame=12&store=1');
    await page.keyboard.press('ArrowRight');
    await page.waitForTimeout(600);
    const kept = await storedData(page);
    expect(kept).toMatchObject({ localStorage: ['isrscope.progress/1'], databases: ['isrscope'] });
    expect(kept.locks).toHaveLength(1);
    expect(kept.workers).toBe(0);
  });

  test('does not include the preferences of the main page', async ({ page }) => {
    await page.addInitScript(() => {
      if (origin === 'null') return;
      localStorage.setItem('isrscope.theme', 'dark');
      localStorage.setItem('isrscope.language', 'zh');
    });
    await openEmbed(page, '');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'system');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  });

  test('allows offline use once the main page was cached', async ({
    page,
    context,
    browserName,
  }) => {
    test.skip(browserName !== 'chromium', 'going offline is Chromium’s own switch');
    const site = await staticHost('/some/deep/path/');
    await page.goto(`${site.url}${KAFKA_SCENARIO}`);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await context.setOffline(true);
    for (const file of ['', 'index.html']) {
      await page.goto(
        `${site.url}${file}?embed=1&frame=12&parts=timeline,panel${MINIKAFKA_SCENARIO}`,
      );
      await expect(page.getByTestId('why')).toBeVisible();
      await page.goto(`${site.url}${file}?embed=1&frame=12${KAFKA_SCENARIO}`);
      await expect(page.locator('[data-idle="true"]')).toBeVisible();
      expect(await currentFrame(page)).toBe(12);
    }
    await context.setOffline(false);
    await site.close();
  });
});
