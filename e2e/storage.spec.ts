import { chromium, type BrowserContext, type LaunchOptions } from '@playwright/test';
import { branchWith, expect, SimulatorPage, test } from './simulator-page';

const EXPERIMENT = '#/minikafka/shrink-recover-fence';

/** A browser with a profile on disk, so that it can be started again. */
function startProfile(
  profile: string,
  options: { launchOptions: LaunchOptions; baseURL: string | undefined },
): Promise<BrowserContext> {
  const { launchOptions, baseURL } = options;
  return chromium.launchPersistentContext(profile, {
    ...launchOptions,
    ...(baseURL === undefined ? {} : { baseURL }),
  });
}

test('a second tab follows the first and takes over when it closes', async ({
  simulator,
  context,
}) => {
  await branchWith(simulator, 'a');
  await simulator.press('End');
  const hash = new URL(simulator.page.url()).hash;
  const page = await context.newPage();
  const second = new SimulatorPage(page);
  await second.open(hash);
  await expect(page.getByTestId('reader')).toContainText('open in another tab');
  // What the first does, the second shows.
  await simulator.page.bringToFront();
  await simulator.command('produce', { Records: 'second', acks: '1' });
  await simulator.press('End');
  await expect(second.sentence).toContainText('“second”');
  await simulator.press('Home');
  await expect(second.timeline).toHaveAttribute('aria-valuenow', '0');
  // The second tab becomes the writer only after the first one closes.
  await simulator.page.close();
  await expect(page.getByTestId('reader')).toBeHidden();
  await second.press('End');
  const title = await second.title.innerText();
  await second.command('fetch round');
  await expect(second.title).toHaveText(title);
});

test.describe('storage that does not work', () => {
  test('denied: the page says so and the run continues in memory', async ({ simulator }) => {
    await simulator.page.route(/simulator.*\.js/, async (route) => {
      const response = await route.fetch();
      const refuse =
        "Object.defineProperty(self,'indexedDB',{configurable:true,get(){throw new DOMException('denied','SecurityError')}});\n";
      await route.fulfill({
        contentType: 'text/javascript',
        body: refuse + (await response.text()),
      });
    });
    await simulator.open(EXPERIMENT);
    await expect(simulator.page.getByTestId('unsaved-work')).toContainText('unavailable');
    await simulator.command('produce', { Records: 'y', acks: '1' });
    await expect(simulator.page.getByTestId('storage')).toContainText(
      /storage is unavailable.*lost when you close the tab/,
    );
    await simulator.press('End');
    await expect(simulator.sentence).toContainText('“y”');
  });

  test('quota exceeded: the page says so, the run goes on, what was stored stays', async ({
    baseURL,
    launchOptions,
  }, info) => {
    const profile = info.outputPath('profile');
    const visit = async (act: (simulator: SimulatorPage) => Promise<void>, quotaSize?: number) => {
      const context = await startProfile(profile, { launchOptions, baseURL });
      const page = await context.newPage();
      if (quotaSize !== undefined) {
        // Set before the first write, because Chromium caches the available space for a while.
        const cdp = await context.newCDPSession(page);
        const origin = new URL(baseURL ?? '').origin;
        await cdp.send('Storage.overrideQuotaForOrigin', { origin, quotaSize });
      }
      await act(new SimulatorPage(page));
      await context.close();
    };
    await visit((simulator) => branchWith(simulator, 'kept'));
    await visit(async (simulator) => {
      await simulator.resume();
      await simulator.press('End');
      await simulator.command('produce', { Records: 'unsaved', acks: '1' });
      await expect(simulator.page.getByTestId('storage')).toContainText('Browser storage is full');
      await simulator.press('End');
      await expect(simulator.sentence).toContainText('“unsaved”');
    }, 1);
    await visit(async (simulator) => {
      await simulator.resume();
      await simulator.tab('Events');
      await expect(simulator.page.getByTestId('events')).toContainText('“kept”');
      await expect(simulator.page.getByTestId('events')).not.toContainText('“unsaved”');
    });
  });
});

test('persistent storage is requested for the user’s first run, not for a lesson', async ({
  simulator,
  page,
}) => {
  await page.addInitScript(() => {
    if (!isSecureContext) return;
    navigator.storage.persist = () => {
      document.body.dataset['persistRequests'] =
        `${document.body.dataset['persistRequests'] ?? ''}x`;
      return Promise.resolve(false);
    };
  });
  await simulator.open('#/kafka/slow-follower/5');
  await expect(page.locator('body')).not.toHaveAttribute('data-persist-requests');
  await branchWith(simulator, 'a');
  await simulator.command('produce', { Records: 'b', acks: '1' });
  await expect(page.locator('body')).toHaveAttribute('data-persist-requests', 'x');
});
