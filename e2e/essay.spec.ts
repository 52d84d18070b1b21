import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { FIGURES } from '#content/essay/figures';
import { violationsInBothThemes } from './axe';
import { setAnimation } from './motion';
import { expect, test } from './simulator-page';

const ESSAY = './learn/invent/';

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
  page,
}) => {
  await setAnimation(page, true);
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
  await expect(figure.getByTestId('lost-order').locator('[stroke-dasharray]')).toHaveAttribute(
    'stroke',
    /--bad/,
  );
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

test('a changed choice replays the days, and the URL keeps the design', async ({ page }) => {
  await page.goto(ESSAY);
  const bench = await liveFigure(page, 'workbench');
  await expect(bench.getByTestId('score')).toHaveText('8 of 9 survived');
  await bench.getByLabel('the leader', { exact: true }).check();
  await expect(bench.getByText(/needs acks=all/)).toBeVisible();
  await expect(bench.getByTestId('days')).toBeHidden();
  await bench.getByRole('button', { name: 'Stop checking for repeats' }).click();
  await expect(page).toHaveURL(/#design-3-1-stored-2-clean-controller-epochs-on-cut-off-leader$/);
  await page.reload();
  await expect(
    bench.getByRole('button', { name: 'A response is lost ✗ Stored twice' }),
  ).toBeInViewport();
  await expect(bench.getByTestId('story-line')).toContainText('“d” is gone');
  await page.goto(`${ESSAY}#design-3-1-sto`);
  await expect(bench.getByText(/Ask for the link again/)).toBeVisible();
  await expect(bench.getByTestId('score')).toHaveText('8 of 9 survived');
});

test('part one’s workbench has five decisions and six days, and leaves the other alone', async ({
  page,
}) => {
  const design = '#design-3-all-recognized-1-clean-controller-epochs-on-last-copy';
  await page.goto(ESSAY + design);
  const whole = await liveFigure(page, 'workbench');
  const first = await liveFigure(page, 'part-one');
  await expect(first.getByRole('group')).toHaveCount(5);
  await expect(first.getByTestId('score')).toHaveText('6 of 6 survived');
  await expect(first.locator('[data-key="controller card"]')).toHaveCount(0);
  await first.getByLabel('anyone').check();
  await expect(first.locator('[aria-current="true"]')).toHaveText(/A stale broker.*Order lost/s);
  await first.getByLabel('the leader', { exact: true }).check();
  await first.getByRole('button', { name: 'Wait for everyone in sync' }).click();
  await expect(first.getByLabel('everyone in sync')).toBeFocused();
  await first.getByRole('button', { name: 'Back to Kafka’s design' }).click();
  await expect(first.getByTestId('score')).toHaveText('6 of 6 survived');
  await expect(whole.locator('[name="design-minIsr"][value="1"]')).toBeChecked();
  await expect(page).toHaveURL(ESSAY + design);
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

  await (await liveFigure(page, 'repeats')).getByLabel('Stores it').check();
  await expect.poll(chosen).toEqual(['3', 'all', 'stored', '1', 'clean']);
});

test('the language link keeps the design, and sets the application’s language', async ({
  page,
}) => {
  await page.goto('./zh/learn/invent/');
  await page.evaluate(() => {
    localStorage.setItem('isrscope.language', 'zh');
  });
  const choice = '[name="design-minIsr"][value="1"]';
  await (await liveFigure(page, 'workbench')).locator(choice).check();
  await expect(page).toHaveURL(/#design-/);
  await page.getByRole('link', { name: 'English' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await expect((await liveFigure(page, 'workbench')).locator(choice)).toBeChecked();

  await page.getByRole('banner').getByRole('link', { name: 'Learn' }).click();
  await expect(
    page.locator('#app').getByRole('link', { name: 'Teach', exact: true }),
  ).toBeVisible();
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
    [1440, 900],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(picture).toBeInViewport({ ratio: 0.99 });
  }
});

test('the outline leads to both parts, and small print opens with the keyboard', async ({
  page,
}) => {
  await page.goto(ESSAY);
  const parts = page.getByRole('navigation', { name: 'On this page' }).getByRole('list');
  await expect(parts).toHaveText([/^One machine.*so far$/s, /^Who keeps the list.*Sources$/s]);
  await page.getByRole('link', { name: /^Part two/ }).click();
  await expect(page.getByRole('heading', { name: 'Who keeps the list?' })).toBeInViewport();
  await expect(page.getByText(/^A follower that asks first/)).toHaveCSS('filter', /blur/);
  const command = page.getByText(/kafka-features.*describe/);
  await expect(command).toBeHidden();
  await page.getByText('Commands to check and enable the ELR').press('Enter');
  await expect(command).toBeVisible();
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

test('a figure without a still is live before it comes into view', async ({ page }) => {
  await page.goto(ESSAY);
  const [first, second] = [page.locator('#figure-copies'), page.locator('#figure-pulling')];
  await expect(first.locator('svg.stage:visible')).toContainText('Broker 1');
  await liveFigure(page, 'copies');
  await expect(second.locator('svg.stage:visible')).toContainText('I have 3. What comes next?');
  await expect(second).not.toBeInViewport();
});

test('a phone shows all five orders of the longest logs', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(ESSAY);
  for (const [name, option] of [
    ['pulling', 1],
    ['repeats', 0],
    ['return', 1],
  ] as const) {
    const figure = await liveFigure(page, name);
    await figure.getByRole('radio').nth(option).check();
    await figure.getByRole('slider').fill('1');
    await expect(figure.locator('[data-live] text').filter({ hasText: /^a$/ })).toHaveCount(3);
  }
});

test('sideways, Play brings the whole stage into view', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await page.goto(ESSAY);
  const figure = await liveFigure(page, 'list');
  await figure.getByRole('radio').first().check();
  const play = figure.locator('.primary');
  await play.evaluate((node) => {
    node.scrollIntoView({ block: 'center' });
  });
  await play.click();
  for (const part of [figure.locator('svg.stage:visible'), play])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});

test('an action straight after a changed choice opens that design', async ({ page }) => {
  await page.goto(ESSAY);
  const bench = await liveFigure(page, 'workbench');
  await bench
    .getByRole('button', { name: 'Open in the sandbox' })
    .evaluate((button: HTMLElement) => {
      document.querySelector<HTMLElement>('[name="design-minIsr"][value="3"]')?.click();
      button.click();
    });
  await expect(page.locator('#app').getByRole('group', { name: 'min.insync.replicas' })).toHaveText(
    'min ISR 3',
  );
});

for (const [path, width] of [
  [ESSAY, 1280],
  [ESSAY, 768],
  [ESSAY, 360],
  ['./zh/learn/invent/', 390],
] as const) {
  test(`nothing in ${path} shifts at ${width} px as figures come alive and play`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.goto(path);
    const size = () =>
      page.evaluate(async () => {
        await document.fonts.ready;
        return [document.documentElement.scrollWidth, document.querySelector('main')?.clientHeight];
      });
    const [, height] = await size();
    for (const name of Object.keys(FIGURES)) {
      const figure = await liveFigure(page, name);
      for (const option of await figure.getByRole('radio').all()) {
        await option.check();
        await figure.getByRole('slider').fill('1');
        expect(await size(), name).toEqual([width, height]);
      }
    }
    for (const name of ['part-one', 'workbench']) await liveFigure(page, name);
    expect(await size()).toEqual([width, height]);
  });
}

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

test('on paper, every figure gives all of its answers, and the small print is unfolded', async ({
  page,
  browserName,
}) => {
  await page.goto(ESSAY);
  await liveFigure(page, 'copies');
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('main').innerText()).toContain('kafka-features.sh');
  await expectAnswers(page);
});

test('a figure that cannot load says so, and gives its answers', async ({ page }) => {
  await page.route('**/assets/*worker*.js', (route) => route.abort());
  await page.goto(`${ESSAY}#figure-saved`);
  await expect(page.locator('#figure-saved .failure')).toBeVisible();
  await expect(page.locator('#figure-saved dd:visible')).toHaveCount(2);
});

test('without JavaScript, every figure gives all of its answers', async ({
  browser,
  browserName,
}) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(ESSAY);
  await expectAnswers(page);
  await page.close();
});

test('live figures are accessible in both themes', async ({ page }) => {
  await page.goto(ESSAY);
  const figure = await liveFigure(page, 'epochs');
  await figure.getByRole('radio').last().check();
  await figure.getByRole('slider').fill('1');
  for (const name of ['part-one', 'workbench']) await liveFigure(page, name);
  expect(await violationsInBothThemes(page)).toEqual([]);
});
