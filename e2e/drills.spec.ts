import { violations, violationsInBothThemes } from './axe';
import { HostPage, hostHtml, hostServer, iframeHtml } from './embed-host';
import { expect, test } from './simulator-page';

test('a drill fits a laptop and a phone, and is accessible', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('#/drills/paged-again');
  await page.getByRole('button', { name: 'Describe topics' }).click();
  await expect(page.getByRole('log')).toContainText('Isr:');
  const reveal = page.getByRole('button', { name: 'Show what happened' });
  for (const part of [page.getByTestId('alert'), reveal])
    await expect(part).toBeInViewport({ ratio: 1 });
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.setViewportSize({ width: 360, height: 740 });
  const overflow = () =>
    page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth);
  await expect.poll(overflow).toBe(0);
  await page.getByRole('button', { name: 'Nothing is wrong' }).click();
  await reveal.click();
  await expect(page.getByRole('heading', { name: 'Solved' })).toBeFocused();
  await expect(page.getByTestId('replay').getByRole('slider')).toBeVisible();
  await expect.poll(overflow).toBe(0);
  expect(await violations(page)).toEqual([]);
});

test('the terminal wraps long lines, and many log entries fit', async ({ page }) => {
  await page.goto('#/drills/paged-again');
  await page.getByRole('button', { name: 'Log directories' }).click();
  const terminal = page.getByRole('log');
  await expect(terminal).toContainText('"logDirs"');
  expect(await terminal.evaluate((node) => node.scrollWidth - node.clientWidth)).toBe(0);

  await page.getByRole('button', { name: 'Broker logs' }).click();
  const entries = page.getByRole('group', { name: 'Broker logs' }).locator('pre');
  for (const at of [-1, -9]) await expect(entries.nth(at)).toBeInViewport({ ratio: 0.95 });
  expect(await violations(page)).toEqual([]);

  const shortened = () =>
    entries.evaluateAll((all) => all.filter((one) => one.scrollHeight > one.clientHeight).length);
  expect(await shortened()).toBeGreaterThan(0);
  await page.getByRole('checkbox', { name: 'Show full entries' }).check();
  await expect.poll(shortened).toBe(0);
});

test('an embedded drill reports its answer and its verdict', async ({ page, baseURL }) => {
  const server = await hostServer();
  const url = `${baseURL ?? ''}?embed=1&origin=${server.origin}#/drills/paged-again/4`;
  server.html = hostHtml(iframeHtml(url));
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.frame.getByRole('button', { name: 'Restarts overlap' }).click();
  await host.frame.getByRole('button', { name: 'Show what happened' }).click();
  await host.waitForMessage({ type: 'verdict' });
  const about = { isrscope: 1, task: 'paged-again', part: '4' };
  expect((await host.messages()).map(({ data }) => data)).toEqual([
    { ...about, type: 'answer', answer: 'rolling-restart', brokers: [] },
    { ...about, type: 'verdict', solved: false, attempts: 1, hints: 0 },
  ]);
  await server.close();
});

test('the labels below a chart neither overlap nor leave it', async ({ page }) => {
  await page.goto('#/drills/a-burst-of-errors');
  const chart = page.getByTestId('chart').filter({ hasText: 'no data' }).first().locator('svg');
  const smallestGap = () =>
    chart.evaluate((svg) => {
      const boxes = [...svg.querySelectorAll('text:not(.name)')]
        .map((text) => text.getBoundingClientRect())
        .sort((one, other) => one.left - other.left);
      const end = svg.getBoundingClientRect().right;
      return Math.min(...boxes.map(({ right }, at) => (boxes[at + 1]?.left ?? end) - right));
    });
  for (const width of [1280, 1024, 320]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(smallestGap).toBeGreaterThan(3);
  }
});
