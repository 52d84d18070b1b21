import type { Page } from '@playwright/test';
import { expect, SimulatorPage, test } from './simulator-page';
import { staticHost, type StaticHost } from './static-host';

test.use({ serviceWorkers: 'allow' });
test.skip(
  ({ browserName }) => browserName !== 'chromium',
  'going offline is Chromium’s own switch',
);

// A version is fetched whole before it is offered.
const offered = expect.configure({ timeout: 20_000 });

let host: StaticHost;

test.beforeEach(async () => {
  host = await staticHost('/some/deep/path/');
});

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
});

test('an update is offered, waits to be accepted, and then deletes the old cache', async ({
  page,
}) => {
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  const [before] = await caches(page);
  host.release('release-two');
  await page.reload();
  const offer = page.getByTestId('update');
  await offered(offer).toContainText('A new version of isrscope is ready');
  // Nothing changes by itself, not even by a reload.
  await page.reload();
  await simulator.idle();
  await expect(page.locator('body')).not.toHaveAttribute('data-release');
  await simulator.press('ArrowRight');
  await simulator.expectHash('#/minikafka/shrink-recover-fence/6');
  await offer.getByRole('button', { name: 'Update now' }).click();
  await expect(page.locator('body')).toHaveAttribute('data-release', 'release-two');
  await simulator.idle();
  expect(await simulator.frame()).toBe(6);
  await expect.poll(() => caches(page)).toHaveLength(1);
  expect(await caches(page)).not.toContain(before);
});

test('a partial deployment is ignored, and the complete one is offered later', async ({ page }) => {
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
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
  simulator.problems.length = 0;
  await page.reload();
  await simulator.idle();
  await expect(page.locator('body')).not.toHaveAttribute('data-release');
  host.release('release-two');
  await page.reload();
  await offered(page.getByTestId('update')).toBeVisible();
  simulator.problems.length = 0;
});

test('an open page checks for an update when it becomes visible, but not while presenting', async ({
  page,
}) => {
  await page.clock.install();
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  host.release('release-two');
  const later = (hours: string): Promise<void> => page.clock.fastForward(hours);
  const back = (): Promise<boolean> =>
    page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  const isAsked = (): Promise<boolean> =>
    page.evaluate(async () => {
      const { installing, waiting } = await navigator.serviceWorker.ready;
      return (installing ?? waiting) !== null;
    });
  await simulator.press('p');
  await later('05:00:00');
  await back();
  expect(await isAsked()).toBe(false);
  await simulator.press('Escape');
  await back();
  await expect.poll(isAsked).toBe(true);
  await offered(page.getByTestId('update')).toContainText('A new version of isrscope is ready');
});

test('no update is offered during a presentation', async ({ page }) => {
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  host.release('release-two');
  await page.reload();
  await offered(page.getByTestId('update')).toBeVisible();
  await simulator.press('p');
  await expect(page.getByTestId('update')).toBeHidden();
  await simulator.press('Escape');
  await expect(page.getByTestId('update')).toBeVisible();
});

test('another tab keeps its version, including chunks that it has not loaded yet', async ({
  page,
  context,
}) => {
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await kept(page);
  const other = new SimulatorPage(await context.newPage(), host.url);
  await other.open('#/minikafka/min-insync/3');
  host.release('release-two');
  await page.reload();
  await page
    .getByTestId('update')
    .getByRole('button', { name: 'Update now' })
    .click({ timeout: 20_000 });
  await expect(page.locator('body')).toHaveAttribute('data-release', 'release-two');
  await expect(other.page.getByTestId('update')).toContainText(
    'Another tab is using a newer version',
  );
  await other.page.keyboard.press('?');
  await expect(other.page.getByRole('dialog')).toBeVisible();
  await other.page.keyboard.press('Escape');
  await other.page.getByTestId('update').getByRole('button', { name: 'Reload' }).click();
  await expect(other.page.locator('body')).toHaveAttribute('data-release', 'release-two');
});
