import type { Page } from '@playwright/test';
import { expect, SimulatorPage, test } from './simulator-page';
import { staticHost, type StaticHost } from './static-host';

test.use({ serviceWorkers: 'allow' });
test.skip(({ browserName }) => browserName !== 'chromium', 'only Chromium can be taken offline');

const LESSON = '#/kafka/slow-follower/5';

let host: StaticHost;

test.afterEach(async () => {
  await host.close();
});

/** Opens a lesson and waits until the service worker has installed. */
async function firstVisit(page: Page): Promise<SimulatorPage> {
  const simulator = new SimulatorPage(page, host.url);
  await simulator.open(LESSON);
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  return simulator;
}

test.describe('on a host that redirects index.html', () => {
  test.beforeEach(async () => {
    host = await staticHost('/', { redirectsIndex: true });
  });

  test('later visits open, also offline', async ({ page, context }) => {
    const simulator = await firstVisit(page);
    await context.setOffline(true);
    await page.reload();
    await simulator.idle();
    expect(await simulator.frame()).toBe(5);
  });

  test('an update lets a locked-out visitor in, even while an old tab is open', async ({
    page,
    context,
  }) => {
    await firstVisit(page);
    // Release 0.1.0 left the cache like this. A POST bypasses the service worker, and so is redirected.
    await page.evaluate(async () => {
      const [name = ''] = await caches.keys();
      await (
        await caches.open(name)
      ).put('index.html', await fetch('index.html', { method: 'POST' }));
    });
    const second = await context.newPage();
    await expect(second.goto(host.url + LESSON)).rejects.toThrow('ERR_FAILED');
    host.release('release-two');
    await expect(() => second.goto(host.url + LESSON)).toPass();
    await expect(second.getByTestId('update')).toContainText('A new version');
  });
});

test('on a host that drops names starting with _ or a dot, the glossary opens offline', async ({
  page,
  context,
}) => {
  host = await staticHost('/project/', { drops: /\/[_.]/ });
  await firstVisit(page);
  await context.setOffline(true);
  await page.goto(`${host.url}?again#/glossary`);
  await expect(page.getByRole('main')).toContainText('high watermark');
});

test('a missing optional file does not prevent offline use', async ({ page, context }) => {
  host = await staticHost('/project/', { drops: /licences\/inter/ });
  const simulator = await firstVisit(page);
  await context.setOffline(true);
  await page.reload();
  await simulator.idle();
  expect(await simulator.frame()).toBe(5);
});
