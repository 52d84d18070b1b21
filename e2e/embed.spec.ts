import type { Page } from '@playwright/test';
import { violations, violationsInBothThemes } from './axe';
import { currentFrame, KAFKA_SCENARIO, openEmbed } from './embedded-page';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';
import { storedWork } from './stored-work';

const ALL_PARTS = '&parts=stage,sentence,timeline,panel';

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

test('an embed is accessible, and nothing is cut off in the smallest frame', async ({ page }) => {
  await openEmbed(page, `&frame=38${ALL_PARTS}`);
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('w');
  await expect(page.locator('#side-panel')).toBeFocused();

  await page.setViewportSize({ width: 320, height: 240 });
  await openEmbed(page, `&frame=12${ALL_PARTS}`);
  const stage = await page.getByTestId('stage').boundingBox();
  const cut = await page.evaluate(() => {
    const root = document.documentElement;
    const wide = root.scrollWidth > root.clientWidth ? ['the page is wider than its frame'] : [];
    const hidden = [
      ...document.querySelectorAll<HTMLElement>('main :not(.visually-hidden)'),
    ].filter((node) => {
      const { overflowX, visibility } = getComputedStyle(node);
      if (overflowX === 'visible' || visibility === 'hidden') return false;
      return node.scrollWidth > node.clientWidth + 1 && node.textContent.trim() !== '';
    });
    return [...wide, ...hidden.map(({ className, textContent }) => `${className}: ${textContent}`)];
  });
  expect(cut).toEqual([]);
  await page.keyboard.press('End');
  await expect(page.locator('[data-idle="true"]')).toBeVisible();
  expect(await page.getByTestId('stage').boundingBox()).toEqual(stage);
});

test('autoplay=1 starts playing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(`./?embed=1&frame=12&autoplay=1&parts=stage${KAFKA_SCENARIO}`);
  await page.getByRole('button', { name: 'Pause (Space)' }).press('Space');
});

test('the Share and Embed dialogs are accessible', async ({ simulator, page }) => {
  await simulator.open(KAFKA_SCENARIO);
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
  await page.getByRole('button', { name: 'Embed' }).click();
  await expect(page.getByLabel('Embed code')).toBeVisible();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
});

test.describe('the storage of an embed', () => {
  test.use({ serviceWorkers: 'allow' });

  test('stays empty unless the URL has store=1', async ({ page }) => {
    await watchScheduling(page);
    await openEmbed(page, '&frame=12&theme=dark&lang=zh');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    for (const key of ['ArrowRight', 's']) await page.keyboard.press(key);
    // The playhead is saved after a delay, and the worker has done that by the time it answers the next request.
    await expectAtRest(page);
    await page.getByRole('slider').press('End');
    await expect.poll(() => currentFrame(page)).toBe(63);
    expect(await storedData(page)).toEqual({
      localStorage: [],
      sessionStorage: [],
      databases: [],
      caches: [],
      workers: 0,
      locks: [],
    });

    const preferences = { 'isrscope.theme': 'dark', 'isrscope.language': 'zh' };
    await page.evaluate((stored) => Object.assign(localStorage, stored), preferences);
    await openEmbed(page, '&frame=12&store=1');
    await page.keyboard.press('ArrowRight');
    await expect
      .poll(() => storedData(page))
      .toMatchObject({ databases: ['isrscope', 'isrscope-work'], workers: 0 });
    await expect.poll(() => storedWork(page, 'isrscope.progress/1')).toContain('begun');

    await test.step('the preferences of the main page do not apply', async () => {
      await openEmbed(page, '');
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'system');
      await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    });
  });
});
