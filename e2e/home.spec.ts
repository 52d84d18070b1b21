import type { Route } from '@playwright/test';
import { violationsInBothThemes } from './axe';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';

test('a visitor loses an order and then saves it, with one key', async ({ simulator, page }) => {
  await watchScheduling(page);
  await simulator.open('');
  const order = page.getByTestId('order');
  await expect(order).toContainText('is saved');
  const primary = page.getByTestId('home').locator('.primary').and(page.locator(':not(figure *)'));
  await expect(primary).toHaveText(['Crash the leader']);
  await expect(primary).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Crash the leader' }).press('Enter');
  await expect(order).toContainText(/is lost\s+No copy is left/);
  await expect(page.getByRole('img', { name: 'Broker 1 has the orders a, b, c.' })).toBeVisible();
  await expect(primary).toHaveText(['Now wait for the copies']);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('radio', { name: 'in-sync copies' })).toBeChecked();
  await expect(order).toContainText('is not confirmed yet');
  await page.keyboard.press('Enter');
  await expect(order).toContainText(/is saved\s+The retry/);
  await expect(primary).toHaveText(['Start the course']);
  await page.getByRole('radio', { name: 'the leader' }).check();
  await expect(order).toContainText(/is saved\s+Only broker 1/);
  await expectAtRest(page);
  expect(await violationsInBothThemes(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  for (const part of ['home-cluster', 'order'])
    await expect(page.getByTestId(part)).toBeInViewport({ ratio: 1 });
});

test('a click before the application has loaded also plays the lesson', async ({
  simulator,
  page,
}) => {
  const held: Route[] = [];
  await page.route('**/assets/index-*.js', (route) => void held.push(route));
  await page.goto('./', { waitUntil: 'commit' });
  await page.locator('#still-home').getByRole('link', { name: 'Start the course' }).click();
  await expect.poll(() => held).toHaveLength(1);
  await held[0]?.continue();
  await expect(simulator.title).toContainText('Leader and followers');
});

test('a loop can be scrubbed, plays by itself until it is paused, and needs few scenarios', async ({
  simulator,
  page,
}) => {
  const scenarioChunks: string[] = [];
  page.on('request', (request) => {
    if (request.url().includes('-scenarios-')) scenarioChunks.push(request.url());
  });
  await simulator.open('');
  const loops = page.getByTestId('loop');
  await expect(loops.locator('svg.stage')).toHaveCount(4);
  expect(scenarioChunks).not.toEqual([]);
  expect(scenarioChunks.filter((url) => !/kafka-(course|1)-/.test(url))).toEqual([]);

  await loops.nth(1).scrollIntoViewIfNeeded();
  await expect(loops.nth(1)).toContainText('High watermark 1');
  const slider = loops.nth(1).getByRole('slider');
  await slider.press('Home');
  await expect(loops.nth(1)).toContainText('High watermark 0');

  await simulator.enableAnimation();
  await expect(slider).not.toHaveValue('0');
  await loops
    .nth(1)
    .getByRole('button', { name: /^Pause/ })
    .click();
  await expect(loops.nth(1).getByRole('button', { name: /^Play/ })).toBeVisible();
});
