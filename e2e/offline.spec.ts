import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, SimulatorPage, test } from './simulator-page';
import { keptForOfflineUse, staticHost, type StaticHost } from './static-host';

test.use({ serviceWorkers: 'allow' });

let host: StaticHost;

test.afterEach(async () => {
  await host.close();
});

/** Names of the caches of this host. */
function cacheNames(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => caches.keys());
}

test('an update is offered when it is complete, waits to be accepted, and leaves other tabs alone', async ({
  page,
  context,
}) => {
  host = await staticHost('/some/deep/path/', { redirectsIndex: true, altersHtml: true });
  const simulator = new SimulatorPage(page, host.url);
  const [body, offer] = [page.locator('body'), page.getByTestId('update')];
  await page.clock.install();
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await keptForOfflineUse(page);
  const [before] = await cacheNames(page);

  await test.step('a partial deployment is ignored', async () => {
    host.releaseHalf('release-two');
    const refused = await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update().catch(() => undefined);
      const { installing } = registration;
      if (installing === null) return 'nothing was installed';
      await new Promise((done) => {
        installing.addEventListener('statechange', done, { once: true });
      });
      return installing.state;
    });
    expect(refused).toBe('redundant');
    await expect(offer).toBeHidden();
    simulator.problems.length = 0;
  });

  await test.step('the page checks when it becomes visible, but not while presenting', async () => {
    host.release('release-two');
    const comeBack = () =>
      page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    const isAsked = (): Promise<boolean> =>
      page.evaluate(async () => {
        const { installing, waiting } = await navigator.serviceWorker.ready;
        return (installing ?? waiting) !== null;
      });
    await simulator.press('p');
    await page.clock.fastForward('05:00:00');
    await comeBack();
    expect(await isAsked()).toBe(false);
    await simulator.press('Escape');
    await comeBack();
    await expect(offer).toContainText('A new version of isrscope is ready');
  });

  await test.step('nothing changes by a reload, and no update is offered during a presentation', async () => {
    await page.reload();
    await simulator.idle();
    await expect(body).not.toHaveAttribute('data-release');
    await expect(offer).toBeVisible();
    await simulator.press('p');
    await expect(offer).toBeHidden();
    await simulator.press('Escape');
  });

  await test.step('another tab keeps its version, including chunks that it has not loaded yet', async () => {
    await simulator.press('ArrowRight');
    await simulator.expectHash('#/minikafka/shrink-recover-fence/6');
    const other = new SimulatorPage(await context.newPage(), host.url);
    await other.open('#/minikafka/min-insync/3');
    await offer.getByRole('button', { name: 'Update now' }).click();
    await expect(body).toHaveAttribute('data-release', 'release-two');
    await simulator.idle();
    expect(await simulator.frame()).toBe(6);
    await expect(other.page.getByTestId('update')).toContainText(
      'Another tab is using a newer version',
    );
    await other.page.keyboard.press('?');
    await expect(other.page.getByRole('dialog')).toBeVisible();
    await other.page.keyboard.press('Escape');
    await other.page.getByTestId('update').getByRole('button', { name: 'Reload' }).click();
    await expect(other.page.locator('body')).toHaveAttribute('data-release', 'release-two');
    await other.page.close();
  });

  await test.step('the old cache is deleted, and the new version opens offline', async () => {
    await page.goto('about:blank');
    host.disconnect();
    await simulator.open('#/kafka/slow-follower/5');
    await expect(body).toHaveAttribute('data-release', 'release-two');
    await expect
      .poll(async () => (await cacheNames(page)).map((name) => name.split(' ').at(-1)).sort())
      .toEqual(['articles', 'release-two']);
    expect(await cacheNames(page)).not.toContain(before);
  });
});

test('visited articles open offline, also after an update, and the others lead to the player', async ({
  page,
}) => {
  host = await staticHost('/some/deep/path/');
  const simulator = new SimulatorPage(page, host.url);
  const [first, second] = ['learn/leader-failover/', 'learn/log-truncation/'];
  const essays = ['learn/invent/', 'zh/learn/invent/'];
  const heading = page.getByRole('heading', { level: 1 });
  const keptArticles = () =>
    page.evaluate(async (root) => {
      const opened = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
      const requests = await Promise.all(opened.map((cache) => cache.keys()));
      const paths = requests.flat().map(({ url }) => url.slice(root.length));
      return paths.filter((path) => path.includes('learn/')).sort();
    }, host.url);

  await page.goto(host.url + first);
  await keptForOfflineUse(page);
  expect(await keptArticles()).toEqual([first, ...essays].sort());

  await test.step('an article is fresh while the host responds', async () => {
    await page.goto(host.url + second);
    // This copy has a style sheet that no version of the application has.
    const html = readFileSync(`dist/${second}index.html`, 'utf8');
    const [sheet = ''] = /assets\/[\w.-]+\.css/.exec(html) ?? [];
    host.put('assets/earlier.css', `${readFileSync(`dist/${sheet}`, 'utf8')}h1{order:7}`);
    host.put(`${second}index.html`, html.replace(sheet, 'assets/earlier.css'));
    await page.reload();
    await expect(heading).toHaveCSS('order', '7');
    await expect.poll(keptArticles).toEqual([first, second, ...essays].sort());
  });

  await test.step('an update that cannot renew an article leaves its copy complete', async () => {
    host.put(`${second}index.html`, 'Under maintenance');
    host.put('assets/earlier.css', '');
    host.release('release-two');
    await simulator.open('#/kafka/slow-follower/5');
    await page.getByTestId('update').getByRole('button', { name: 'Update now' }).click();
    await expect(page.locator('body')).toHaveAttribute('data-release', 'release-two');
    await simulator.idle();
    host.disconnect();
    await page.goto(host.url + second);
    await expect(heading).toHaveCSS('order', '7');
    await page.goto(`${host.url}learn/leader-failover`);
    await expect(page).toHaveURL(host.url + first);
    await page.locator('[data-play]').first().click();
    await expect(page.locator('figure[data-state="live"]').first()).toBeVisible();
  });

  await test.step('shared links open, whether or not their article was visited', async () => {
    await page.goto(`${host.url}${first}#7`);
    await simulator.idle();
    expect(await simulator.frame()).toBe(7);
    await page.goto(`${host.url}zh/learn/disk-failure/#3?partition=orders-1`);
    await simulator.idle();
    await expect(page).toHaveURL(`${host.url}?lang=zh#/kafka/disk-failure/3?partition=orders-1`);
  });

  await test.step('the home page leads to the essay, whose figures are live', async () => {
    await page.goto(`${host.url}?lang=zh`);
    await page.locator('#app a[href="./zh/learn/invent/"]').click();
    await expect(page).toHaveURL(`${host.url}zh/learn/invent/`);
    const figures = page.locator('figure[data-essay]');
    for (const figure of [figures.first(), figures.last()]) {
      await figure.scrollIntoViewIfNeeded();
      await expect(figure).toHaveAttribute('data-state', 'live');
    }
  });
});
