import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { FIGURES } from '#content/essay/figures';
import { violationsInBothThemes } from './axe';
import { expect, test } from './simulator-page';

const ESSAY = './learn/invent/';
const DESIGN = '#design-3-1-stored-2-clean-controller-epochs-on-cut-off-leader';

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

async function liveFigure(page: Page, name: string) {
  const bench = name === 'workbench' ? '' : name;
  const figure = page.locator(name in FIGURES ? `#figure-${name}` : `[data-essay="${bench}"]`);
  await figure.evaluate((node) => {
    node.scrollIntoView();
  });
  await expect(figure).toHaveAttribute('data-state', 'live');
  return figure;
}

test('the reader chooses before being told, and can play and scrub a wrong answer', async ({
  simulator,
  page,
}) => {
  await simulator.enableAnimation();
  await page.goto(ESSAY);
  const figure = await liveFigure(page, 'saved');
  const [line, answer] = [figure.getByTestId('story-line'), page.locator('#figure-saved + p')];
  const play = figure.getByRole('button', { name: 'Cut the leader off' });
  await play.click();
  await expect(figure.getByRole('radio').first()).toBeFocused();
  await page.keyboard.press('Space');
  await play.click();
  await expect(line).toHaveText('The shop sends order “d”.');
  await expect(figure.getByTestId('outcomes')).toHaveText('');
  await expect(answer).toHaveCSS('filter', /blur/);
  await expect(figure.locator('[data-key="controller card"]')).toHaveCount(0);

  await figure.getByRole('slider').press('End');
  await expect(figure.getByTestId('outcomes')).toHaveText('✗ Order lost');
  await expect(figure.getByTestId('lost-order')).toHaveText('d');
  await expect(answer).toHaveCSS('filter', 'none');
  await figure.getByRole('slider').press('ArrowLeft');
  await expect(line).toHaveText('Broker 1 deletes “d” to match the leader.');

  await test.step('a figure out of view pauses, and one that was never in view has not started', async () => {
    await figure.getByRole('radio').last().check();
    await play.click();
    await expect(line).toHaveText('The shop sends order “d”.');
    await liveFigure(page, 'power');
    await expect(figure.getByRole('button', { name: 'Resume' })).toBeAttached();
    await expect(page.locator('#figure-election')).not.toHaveAttribute('data-state');
    expect(page.workers()).toHaveLength(1);
  });
});

test('a changed choice replays the days, and its design is copied and opens in the sandbox', async ({
  page,
}) => {
  await page.goto(ESSAY);
  const bench = await liveFigure(page, 'workbench');
  await expect(bench.getByTestId('score')).toHaveText('8 of 9 survived');
  await bench.getByLabel('the leader', { exact: true }).check();
  await expect(bench.getByText(/needs acks=all/)).toBeVisible();
  await expect(bench.getByTestId('days')).toBeHidden();
  await bench.getByRole('button', { name: 'Stop checking for repeats' }).click();
  await expect(page).toHaveURL(ESSAY + DESIGN);
  await expect(button(page, 'A response is lost ✗ Stored twice')).toBeVisible();
  expect(await violationsInBothThemes(page, { within: '[data-essay=""]' })).toEqual([]);

  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('denied'));
  });
  await button(page, 'Copy link').click();
  await expect(page.getByLabel('Copy this link:')).toHaveValue(page.url());
  await button(page, 'Open in the sandbox').click();
  await expect(button(page, 'acks=1')).toHaveAttribute('aria-pressed', 'true');
});

test('the link to a design opens it, and the design becomes a talk', async ({ page }) => {
  await page.goto(ESSAY + DESIGN);
  const bench = page.locator('[data-essay=""]');
  await expect(bench.getByTestId('story-line')).toContainText('“d” is gone');
  await expect(bench.locator('[aria-busy="true"]')).toHaveCount(0);
  await button(page, 'Put on a slide').click();
  await expect(page.getByTestId('playlist-title')).toContainText(
    'My design: The leader is cut off',
  );
});

test('part one’s workbench has the reader’s choices, and Kafka’s for the rest', async ({
  page,
}) => {
  await page.goto(ESSAY);
  await (await liveFigure(page, 'minimum')).getByLabel('One', { exact: true }).check();
  const bench = await liveFigure(page, 'part-one');
  const chosen = () =>
    bench
      .locator('input:checked')
      .evaluateAll((all) => all.map((input) => input.getAttribute('value')));
  await expect.poll(chosen).toEqual(['3', 'all', 'recognized', '1', 'clean']);
  await expect(bench.locator('[aria-current="true"]')).toHaveText(/A lone leader.*lost/s);
});

test('the first screen shows the lost order without a script', async ({ page }) => {
  await page.route('**/*.js', (route) => route.abort());
  await page.goto(ESSAY);
  const picture = page.locator('#lost-order');
  await expect(picture.locator('svg')).toHaveText([/^abcd/, /^abc[^d]/]);
  await expect(picture.getByText('d', { exact: true })).toHaveCount(2);
  await expect(picture).toContainText('Order “d” is gone');
  for (const [width, height] of [
    [1280, 720],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(picture).toBeInViewport({ ratio: 0.99 });
  }
});

test('the text and the figures’ stills need at most 70 kB, and early clicks count', async ({
  page,
}) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await page.setViewportSize({ width: 1280, height: 500 });
  for (const path of ['./zh/learn/invent/', ESSAY]) {
    await page.goto(path);
    let bytes = 0;
    for (const url of loaded.splice(0).filter((each) => !each.endsWith('.woff2')))
      bytes += gzipSync(await (await page.request.get(url)).body()).length;
    expect(bytes).toBeGreaterThan(20_000);
    expect(bytes).toBeLessThanOrEqual(70_000);
  }
  let release: (() => void) | undefined;
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/assets/*.js', async (route) => {
    await held;
    await route.continue();
  });
  const figure = page.locator('#figure-copies');
  await figure.getByRole('radio').last().check();
  await figure.getByRole('button', { name: 'Kill the first disk' }).click();
  await expect(figure).toHaveAttribute('data-state', 'wanted');
  release?.();
  await expect(figure.getByRole('button', { name: 'Pause' })).toBeFocused();
  await expect(figure.getByRole('radio').last()).toBeChecked();
});

async function expectAnswers(page: Page): Promise<void> {
  const options = Object.values(FIGURES).flatMap((figure) => Object.keys(figure.options));
  await expect(page.locator('figure dd:visible')).toHaveCount(options.length);
  await expect(page.locator('[data-essay] svg.stage:visible')).toHaveCount(
    Object.keys(FIGURES).length,
  );
  await expect(page.getByRole('row', { name: /its own watermark/ })).toContainText(
    'Two crashes in a row ✗ Order lost',
  );
  await expect(page.locator('#figure-saved + p')).toHaveCSS('filter', 'none');
  await expect(page.locator('main').getByRole('button')).toHaveCount(0);
}

test('a figure that cannot load gives its answers, and on paper all figures do', async ({
  page,
}) => {
  await page.route('**/assets/*worker*.js', (route) => route.abort());
  await page.goto(`${ESSAY}#figure-saved`);
  await expect(page.locator('#figure-saved .failure')).toBeVisible();
  await expect(page.locator('#figure-saved dd:visible')).toHaveCount(2);
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('main').innerText()).toContain('kafka-features.sh');
  await expectAnswers(page);
});

test('without JavaScript, every figure gives all of its answers', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(ESSAY);
  await expectAnswers(page);
  await page.close();
});
