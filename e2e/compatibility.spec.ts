import {
  RELEASE_0_1,
  RELEASE_0_3,
  restoreDatabases,
  type ReleaseFolder,
} from '#compatibility/release';
import { RELEASE_0_7 } from '#compatibility/release-0-7';
import { defined } from '#sim/core/testing/defined';
import { HostPage, hostHtml, hostServer, iframeHtml } from './embed-host';
import { expect, test, type SimulatorPage } from './simulator-page';

// See compatibility/README.md. These need a real start of the page, and compatibility.page.test.ts has the rest.
// The methods of `tour` are checked in record-live.spec.ts.

test.beforeEach(async ({ page }) => {
  // The icon has the origin of the app but runs none of its code. Browsers request a favicon for it.
  await page.route('**/favicon.ico', (route) => route.fulfill({ status: 204 }));
  await page.goto('./icon.svg');
});

async function restore(
  { page }: SimulatorPage,
  { storage }: ReleaseFolder<unknown>,
): Promise<void> {
  await page.evaluate(restoreDatabases, storage.indexedDB);
  await page.evaluate((items) => Object.assign(localStorage, items), storage.localStorage);
}

test('the home page continues the run that 6bab38c left open', async ({ simulator, page }) => {
  await restore(simulator, RELEASE_0_1);
  await simulator.open('');
  await expect(page.getByTestId('resume')).toContainText(/Shrink, recover, fence · Frame \d+ of/);
  await simulator.resume();
  await expect(simulator.title).toContainText('Branch 1 of Shrink, recover, fence');
});

test('the pins and preferences that a3a0c9c4 stored are kept', async ({ simulator, page }) => {
  await restore(simulator, RELEASE_0_3);
  await simulator.open(RELEASE_0_3.expected.runs.find(({ name }) => name === 'challenge')?.address);
  await expect(
    page.getByTestId('named-metrics').getByText('UnderReplicatedPartitions').first(),
  ).toBeVisible();
  await expect(page.getByRole('tabpanel')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});

test('the pins that e2dd904c stored are kept', async ({ simulator, page }) => {
  const { pins, runs } = RELEASE_0_7.expected;
  await restore(simulator, RELEASE_0_7);
  await simulator.open(defined(runs.find(({ name }) => name === pins.run)).address);
  for (const name of pins.shows) await expect(page.getByText(name).first()).toBeVisible();
});

test('the preferences that the release stored apply', async ({ simulator, page }) => {
  await page.evaluate((items) => Object.assign(localStorage, items), {
    'isrscope.theme': 'dark',
    'isrscope.language': 'zh',
    'isrscope.visited': 'yes',
    'isrscope.talk-minutes': '17',
    'isrscope.export': '{"format":"gif","height":540,"fps":20,"pace":2,"theme":"dark"}',
  });
  await simulator.open();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await simulator.more('English');
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  await simulator.idle();
  await page.keyboard.press('Escape');

  await page.keyboard.press('v');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('radio', { name: 'GIF' })).toBeChecked();
  await expect(dialog.getByLabel('Size')).toHaveValue('540');
  await expect(dialog.getByLabel('Speed')).toHaveValue('2');

  await page.goto('./?presenter');
  await expect(page.getByRole('spinbutton')).toHaveValue('17');
});

test('an embed sends its host the documented messages', async ({ page, baseURL }) => {
  const frame = expect.any(Number);
  const text = expect.stringMatching(/\S/);
  const server = await hostServer();
  server.html = hostHtml(
    iframeHtml(`${baseURL ?? ''}?embed=1&beat=before&origin=${server.origin}#/kafka/slow-follower`),
  );
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.waitForMessage({ type: 'beat' });
  await host.send({ isrscope: 1, type: 'seek', beat: 'no such step' });
  await host.waitForMessage({ type: 'error' });
  expect((await host.messages()).map(({ data }) => data)).toMatchObject([
    {
      isrscope: 1,
      type: 'ready',
      model: 'kafka',
      scenario: 'slow-follower',
      title: text,
      frames: frame,
      beats: expect.arrayContaining([{ label: 'before', name: text, frame }]),
    },
    { isrscope: 1, type: 'frame', frame, timeMs: expect.any(Number), sentence: text },
    { isrscope: 1, type: 'beat', label: 'before', name: text, frame, text },
    { isrscope: 1, type: 'error', field: 'beat', reason: text },
  ]);
  await server.close();
});

test('an embedded drill sends its host the messages of 11978bbb', async ({ page, baseURL }) => {
  const server = await hostServer();
  server.html = hostHtml(
    iframeHtml(`${baseURL ?? ''}?embed=1&resize=1&origin=${server.origin}#/drills/paged-again/4`),
  );
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.frame.getByRole('button', { name: 'Nothing is wrong' }).click();
  await host.frame.getByRole('button', { name: 'Show what happened' }).click();
  const about = { isrscope: 1, task: 'paged-again', part: '4' };
  for (const message of [
    { isrscope: 1, type: 'height', height: expect.any(Number) },
    { ...about, type: 'answer', answer: 'nothing', brokers: [] },
    { ...about, type: 'verdict', solved: true, attempts: 1, hints: 0 },
  ])
    expect((await host.waitForMessage({ type: message.type })).data).toMatchObject(message);
  await server.close();
});
