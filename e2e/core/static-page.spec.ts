import { branchWith, expect, SimulatorPage, test } from '../simulator-page';
import { keptForOfflineUse, staticHost, type StaticHost } from '../static-host';

test.use({ serviceWorkers: 'allow' });

let host: StaticHost;

test.afterEach(async () => {
  await host.close();
});

test('after the first visit, every feature works offline under any path', async ({
  page,
  context,
}) => {
  // This host drops an optional file, and names that start with _ or a dot.
  host = await staticHost('/some/deep/path/', { drops: /\/[_.]|licences\/inter/ });
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open('#/minikafka/shrink-recover-fence/5');
  await keptForOfflineUse(page);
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
    expect(await page.evaluate(() => caches.keys())).toEqual([]);
    host.release('release-two');
    await page.reload();
    await expect(await simulator.openWork()).toContainText(/Branch 1 of/);
  });
});
