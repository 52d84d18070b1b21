import type { Page } from '@playwright/test';
import { branchWith, expect, SimulatorPage, test } from './simulator-page';
import { staticHost, type StaticHost } from './static-host';

test.use({ serviceWorkers: 'allow' });
test.skip(
  ({ browserName }) => browserName !== 'chromium',
  'going offline is Chromium’s own switch',
);

let host: StaticHost;

test.afterEach(async () => {
  await host.close();
});

/** Waits until the service worker controls the page. */
async function kept(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
}

/** Names of the caches of this host. */
function caches(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => globalThis.caches.keys());
}

test('after the first visit, every feature works offline under any path', async ({
  page,
  context,
}) => {
  // This host drops an optional file, and names that start with _ or a dot.
  host = await staticHost('/some/deep/path/', { drops: /\/[_.]|licences\/inter/ });
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  await context.setOffline(true);
  await page.reload();
  await simulator.idle();
  expect(await simulator.frame()).toBe(5);
  // Another model, its stage, and dialogs: nothing of them was fetched before.
  await simulator.open('#/kafka/slow-follower/20');
  await expect(simulator.title).toContainText('A lagging follower');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.goto(`${host.url}index.html?x=1#/kafka/leader-crash/3`);
  await simulator.idle();
  expect(await simulator.frame()).toBe(3);
  await page.goto(`${host.url}index.html?x=1#/glossary`);
  await expect(page.getByRole('main')).toContainText('high watermark');
  await page.goto(`${host.url}index.html?x=1#/check?replicas=1`);
  await expect(page.getByTestId('check-status')).toHaveAttribute('data-status', 'finished');
  await page.goto(`${host.url}?embed=1&frame=12&parts=timeline,panel#/kafka/slow-follower`);
  await expect(page.getByTestId('why')).toBeVisible();
  expect(await simulator.frame()).toBe(12);

  await test.step('another application on the same port opens, and stored runs survive it', async () => {
    await context.setOffline(false);
    await branchWith(simulator, 'mine');
    host.put('index.html', '<link rel="icon" href="data:,"><h1>Another project</h1>');
    await page.goto(host.url);
    await expect(page.getByRole('heading')).toHaveText('Another project');
    expect(
      await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length),
    ).toBe(0);
    expect(await caches(page)).toEqual([]);
    host.release('release-two');
    await page.reload();
    await expect(await simulator.openWork()).toContainText(/Branch 1 of/);
  });
});

test('an update is offered when it is complete, waits to be accepted, and leaves other tabs alone', async ({
  page,
  context,
}) => {
  host = await staticHost('/some/deep/path/', { redirectsIndex: true, altersHtml: true });
  const simulator = new SimulatorPage(page, host.url);
  const [body, offer] = [page.locator('body'), page.getByTestId('update')];
  await page.clock.install();
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  const [before] = await caches(page);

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
      .poll(async () => (await caches(page)).map((name) => name.split(' ').at(-1)).sort())
      .toEqual(['articles', 'release-two']);
    expect(await caches(page)).not.toContain(before);
  });
});

for (const [first, home, essay] of [
  ['#/glossary', '', 'learn/invent/'],
  ['learn/', '?lang=zh', 'zh/learn/invent/'],
  ['learn/invent/', '', 'learn/invent/'],
] as const) {
  test(`after a visit to ${first}, the home page leads to ${essay} offline, with live figures`, async ({
    page,
  }) => {
    host = await staticHost('/some/deep/path/');
    await page.goto(host.url + first);
    await kept(page);
    await page.goto('about:blank');
    host.disconnect();
    await page.goto(host.url + home);
    await page.locator(`#app a[href="./${essay}"]`).click();
    await expect(page).toHaveURL(host.url + essay);
    const figures = page.locator('figure[data-essay]');
    for (const figure of [figures.first(), figures.last()]) {
      await figure.scrollIntoViewIfNeeded();
      await expect(figure).toHaveAttribute('data-state', 'live');
    }
  });
}
