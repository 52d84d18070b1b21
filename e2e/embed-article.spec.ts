import type { Locator } from '@playwright/test';
import { frameHtml } from '#app/show/embed/snippet';
import { violations } from './axe';
import { HostPage, hostHtml, hostServer } from './embed-host';
import { openEmbed } from './embedded-page';
import { expect, test } from './simulator-page';

const CLUSTER = '#/kafka/one-crash-many-partitions';
const FAILOVER = '#/kafka/leader-failover';

let article: Awaited<ReturnType<typeof hostServer>>;
test.beforeEach(async () => {
  article = await hostServer();
});
test.afterEach(() => article.close());

/** The snippet for a picture and a caption. Its own height is too low, so that only its script can make it fit. */
function snippet(baseURL: string | undefined, query: string, width: number | null = null): string {
  const address = `${baseURL ?? ''}?embed=1&parts=stage,sentence&resize=1${query}`;
  return frameHtml({ address, title: 'A scenario', width, height: 240, resizes: true });
}

/** Waits until an iframe is idle and has nothing to scroll to, and returns its height. */
async function fittedHeight(iframe: Locator): Promise<number> {
  const frame = iframe.contentFrame();
  await expect(frame.locator('[data-idle="true"]')).toBeVisible();
  const cutOff = () =>
    frame
      .locator('html')
      .evaluate((root) => [root.scrollWidth - innerWidth, root.scrollHeight - innerHeight]);
  await expect.poll(cutOff).toEqual([0, 0]);
  return await iframe.evaluate(({ clientHeight }) => clientHeight);
}

test('two snippets each get their height, which follows the width and not the step', async ({
  page,
  baseURL,
}) => {
  article.html = hostHtml(snippet(baseURL, CLUSTER, 360) + snippet(baseURL, CLUSTER, 700));
  await page.goto(article.origin);
  const [narrow, wide] = [page.locator('iframe').first(), page.locator('iframe').last()];
  const height = await fittedHeight(narrow);
  const host = new HostPage(page);
  await host.frame.getByRole('button', { name: 'Next' }).click();
  await expect(host.frame.getByTestId('step-counter')).toHaveText(/^2 of/);
  expect(await fittedHeight(narrow)).toBe(height);
  await wide.scrollIntoViewIfNeeded();
  const wideHeight = await fittedHeight(wide);
  expect(wideHeight).toBeLessThan(height);
  await page.setViewportSize({ width: 376, height: 900 });
  await expect.poll(() => fittedHeight(wide)).toBeGreaterThan(wideHeight);
  // The snippet names no origin, so the host learns nothing else.
  expect(new Set((await host.messages()).map(({ data }) => data['type']))).toEqual(
    new Set(['height']),
  );
});

test('a question in an embed is accessible, and its answer moves the focus to Next', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 1100 });
  await openEmbed(page, '&parts=stage,sentence&questions=1&from=unavailable', FAILOVER);
  const next = page.locator('#next-button');
  await next.press('Shift+ArrowRight');
  const choice = page.locator('#prediction').getByRole('button').first();
  await expect(choice).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await choice.press('Enter');
  await expect(page.getByRole('status').getByTestId('guess-verdict')).toBeVisible();
  await expect(next).toBeFocused();
});
