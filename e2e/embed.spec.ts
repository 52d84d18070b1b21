import { violationsInBothThemes } from './axe';
import { MINIKAFKA_SCENARIO, currentFrame, openEmbed, KAFKA_SCENARIO } from './embedded-page';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';

test('keys work as in the page, and a link opens it in a new tab at the same frame', async ({
  page,
}) => {
  await watchScheduling(page);
  await openEmbed(page, '&frame=12&parts=stage,sentence,timeline,panel');
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-idle="true"]')).toBeVisible();
  expect(await currentFrame(page)).toBe(13);
  await page.keyboard.press('Shift+ArrowRight');
  await expect(page.getByRole('slider')).toHaveAttribute(
    'aria-valuetext',
    /Broker 3’s fetches are lost/,
  );
  await page.keyboard.press('Home');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuenow', '0');
  await page.keyboard.press('w');
  await expect(page.locator('#side-panel')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause (Space)' })).toBeVisible();
  await page.keyboard.press('Space');
  // Keys of the page that change a run do nothing here.
  const idle = page.locator('[data-idle="true"]');
  const link = page.getByRole('link', { name: 'Open in isrscope' });
  await expect(idle).toBeVisible();
  const last = await page.getByRole('slider').getAttribute('aria-valuemax');
  const here = await link.getAttribute('href');
  for (const key of ['b', 'r', 'e', '/', 'p', 'v']) await page.keyboard.press(key);
  // The worker answers in order, so a branch would have opened before these two steps end.
  for (const key of ['ArrowRight', 'ArrowLeft']) {
    const frame = await currentFrame(page);
    await page.keyboard.press(key);
    await expect.poll(() => currentFrame(page)).not.toBe(frame);
  }
  await expect(idle).toBeVisible();
  await expectAtRest(page);
  expect(await page.getByRole('dialog').count()).toBe(0);
  expect(await page.getByRole('slider').getAttribute('aria-valuemax')).toBe(last);
  expect(await link.getAttribute('href')).toBe(here);
  await page.keyboard.press('Home');
  await expect(link).toHaveAttribute('rel', 'noopener');
  const opened = page.context().waitForEvent('page');
  await link.click();
  const whole = await opened;
  await expect(whole.getByRole('button', { name: 'Share' })).toBeVisible();
  await expect.poll(() => new URL(whole.url()).hash).toBe(`${KAFKA_SCENARIO}/0`);
  expect(new URL(whole.url()).search).toBe('');
});

test('autoplay needs autoplay=1 and respects reduced motion', async ({ page, browserName }) => {
  await watchScheduling(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openEmbed(page, '&frame=12');
  await expect(page.getByRole('button', { name: 'Play (Space)' })).toBeVisible();
  await openEmbed(page, '&frame=12&autoplay=1&parts=stage');
  await page.getByRole('button', { name: 'Pause (Space)' }).click();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openEmbed(page, '&frame=12&autoplay=1');
  await expectAtRest(page);
  expect(await currentFrame(page)).toBe(12);
});

for (const [width, height] of [
  [320, 240],
  [390, 844],
  [700, 500],
  [1280, 720],
] as const) {
  test(`at ${width}x${height} nothing is cut off, and the stage stays where it is`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    for (const [query, hash] of [
      ['&frame=38&parts=stage,sentence,timeline,panel', KAFKA_SCENARIO],
      ['&beat=refuse', MINIKAFKA_SCENARIO],
    ] as const) {
      await openEmbed(page, query, hash);
      const stage = await page.getByTestId('stage').boundingBox();
      const cut = await page.evaluate(() => {
        const root = document.documentElement;
        const wide =
          root.scrollWidth > root.clientWidth ? ['the page is wider than its frame'] : [];
        const hidden = [
          ...document.querySelectorAll<HTMLElement>('main :not(.visually-hidden)'),
        ].filter((node) => {
          const { overflowX, visibility } = getComputedStyle(node);
          if (overflowX === 'visible' || visibility === 'hidden') return false;
          return node.scrollWidth > node.clientWidth + 1 && node.textContent.trim() !== '';
        });
        return [
          ...wide,
          ...hidden.map(({ className, textContent }) => `${className}: ${textContent}`),
        ];
      });
      expect(cut, query).toEqual([]);
      await page.keyboard.press('End');
      await expect(page.locator('[data-idle="true"]')).toBeVisible();
      expect(await page.getByTestId('stage').boundingBox(), query).toEqual(stage);
    }
  });
}

test('axe finds nothing in an embed or in the embed dialog', async ({ page }) => {
  await openEmbed(page, '&frame=38&parts=stage,sentence,timeline,panel');
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  await openEmbed(page, '&frame=999', MINIKAFKA_SCENARIO);
  // Scroll to the end, where the sticky footer covers no button.
  await page.evaluate(() => {
    scrollTo(0, document.documentElement.scrollHeight);
  });
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.goto(`./${KAFKA_SCENARIO}/38`);
  // Before a run is open there is nothing to share.
  await expect(page.locator('[data-idle]')).toBeVisible();
  await page.getByTestId('more').click();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Embed' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await violationsInBothThemes(page, { within: 'dialog' })).toEqual([]);
});
