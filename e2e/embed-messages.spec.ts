import type { Page } from '@playwright/test';
import { iframeHtml, HostPage, hostHtml, hostServer } from './embed-host';
import { KAFKA_SCENARIO } from './embedded-page';
import { expectAtRest, watchScheduling } from './scheduling';
import { expect, test } from './simulator-page';
import { staticHost } from './static-host';

/** Opens a cross-origin page that embeds the scenario. `query` builds the parameters from that page's origin. */
async function crossOrigin(
  page: Page,
  baseURL: string | undefined,
  query: (host: string) => string,
): Promise<HostPage & { close(): Promise<void> }> {
  const server = await hostServer();
  server.html = hostHtml(
    iframeHtml(`${baseURL ?? ''}?embed=1${query(server.origin)}${KAFKA_SCENARIO}`),
  );
  await watchScheduling(page);
  // Counts the messages that have reached a window.
  await page.addInitScript(() => {
    let count = 0;
    addEventListener('message', () => {
      document.documentElement.dataset['messages'] = String((count += 1));
    });
  });
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.idle();
  return Object.assign(host, { close: () => server.close() });
}

/** Waits until the embed has received one message, and expects that the next frame is still 13. */
async function expectIgnored(host: HostPage): Promise<void> {
  await expect(host.frame.locator('html')).toHaveAttribute('data-messages', '1');
  await host.idle();
  await host.frame.getByRole('slider').press('ArrowRight');
  await expect(host.frame.getByRole('slider')).toHaveAttribute('aria-valuenow', '13');
}

test('a cross-origin host controls the embed with messages and receives its position', async ({
  page,
  baseURL,
}) => {
  const host = await crossOrigin(page, baseURL, (origin) => `&frame=12&origin=${origin}`);
  const ready = await host.waitForMessage({ type: 'ready' });
  expect(ready.origin).toBe(new URL(baseURL ?? '').origin);
  expect(ready.data).toMatchObject({
    isrscope: 1,
    model: 'kafka',
    scenario: 'slow-follower',
    title: 'A lagging follower is removed from the ISR',
    frames: 64,
  });
  expect(ready.data['beats']).toContainEqual({
    label: 'before',
    name: 'Next ISR check is due',
    frame: 37,
  });
  const first = await host.waitForMessage({ type: 'frame', frame: 12 });
  expect((await host.messages()).map(({ data }) => data['type'])).toEqual([
    'ready',
    'frame',
    'beat',
  ]);
  // The message names the frame's event, and the caption has the headline of its step.
  expect(first.data['sentence']).toMatch(/^Broker 1 acknowledges “a” at offset 0/);
  await expect(host.frame.getByTestId('sentence')).toHaveText(/^Record “a” is replicated/);
  await host.waitForMessage({ type: 'beat', label: 'healthy' });
  // Seek by frame and by step.
  await host.send({ isrscope: 1, type: 'seek', frame: 38 });
  const asked = await host.waitForMessage({ type: 'frame', frame: 38 });
  expect(asked.data).toMatchObject({ isrscope: 1, timeMs: 115_650 });
  expect(await host.currentFrame()).toBe(38);
  await host.send({ isrscope: 1, type: 'seek', beat: 'cut' });
  const cut = await host.waitForMessage({ type: 'beat', label: 'cut' });
  expect(cut.data['text']).toContain('dropping all messages from broker 3');
  expect(await host.currentFrame()).toBe(cut.data['frame']);
  // Play until the next frame is reported, then pause.
  const from = cut.data['frame'] as number;
  const before = (await host.messages()).length;
  await host.send({ isrscope: 1, type: 'play' });
  await host.waitForMessage({ type: 'frame', frame: from + 1 }, before);
  await host.send({ isrscope: 1, type: 'pause' });
  await expect(host.frame.getByRole('button', { name: 'Play (Space)' })).toBeVisible();
  await host.idle();
  const stood = await host.currentFrame();
  await expectAtRest(page.frames()[1] ?? page);
  expect(await host.currentFrame()).toBe(stood);
  await host.close();
});

for (const [name, query] of [
  ['no origin', () => '&frame=12'],
  ['another origin', () => '&frame=12&origin=https://other.example'],
] as const) {
  test(`with ${name} in the URL, no message is sent or accepted`, async ({ page, baseURL }) => {
    const host = await crossOrigin(page, baseURL, query);
    await host.send({ isrscope: 1, type: 'seek', frame: 20 });
    await expectIgnored(host);
    // Messages arrive in order, so this one comes after any that the embed has sent.
    await host.frame.locator('html').evaluate(() => {
      parent.postMessage({ type: 'last' }, '*');
    });
    await host.waitForMessage({ type: 'last' });
    expect(await host.messages()).toHaveLength(1);
    await host.close();
  });
}

test('a page under another path embeds a scenario with the HTML from Share', async ({ page }) => {
  const site = await staticHost('/tools/isrscope/');
  const origin = new URL(site.url).origin;
  await page.goto(`${site.url}${KAFKA_SCENARIO}/38`);
  await expect(page.locator('[data-idle="true"]')).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Embed' }).click();
  const dialog = page.getByRole('dialog', { name: 'Embed this scenario' });
  await dialog.getByLabel('Why').check();
  await dialog.getByLabel('Theme').selectOption('dark');
  await dialog.getByLabel('Language').selectOption('zh');
  await dialog.getByLabel('Start at').selectOption('step');
  // An invalid origin hides the HTML until it is corrected.
  await dialog.getByLabel('Your page’s origin').fill(`${origin}/`);
  await expect(dialog.getByLabel('Embed code')).toBeHidden();
  await dialog.getByLabel('Your page’s origin').fill(origin);
  const html = await dialog.getByLabel('Embed code').inputValue();
  await page.goto(site.put('lessons/one/index.html', hostHtml(html)));
  const host = new HostPage(page);
  await host.idle();
  await host.waitForMessage({ type: 'ready', scenario: 'slow-follower' });
  await host.waitForMessage({ type: 'frame', frame: 37 });
  const frame = page.locator('iframe');
  await expect(frame).toHaveAttribute(
    'title',
    'A lagging follower is removed from the ISR · isrscope',
  );
  const document = host.frame.locator('html');
  await expect(document).toHaveAttribute('lang', 'zh-CN');
  await expect(document).toHaveAttribute('data-theme', 'dark');
  await expect(host.frame.getByTestId('why')).toBeVisible();
  await host.send({ isrscope: 1, type: 'seek', beat: 'cut' });
  await host.waitForMessage({ type: 'beat', label: 'cut' });
  await site.close();
});

test('messages from another window and invalid messages change nothing', async ({
  page,
  baseURL,
}) => {
  const host = await crossOrigin(page, baseURL, (origin) => `&frame=12&origin=${origin}`);

  await test.step('messages from another window of the host’s origin are ignored', async () => {
    await page.evaluate(() => {
      const other = document.body.appendChild(document.createElement('iframe'));
      const script = document.createElement('script');
      script.textContent = `
      parent.frames[0].postMessage({ isrscope: 1, type: 'seek', frame: 20 }, '*');
      document.body.dataset.sent = 'true';`;
      other.contentDocument?.body.append(script);
    });
    // The other window did send it: nothing keeps a script from running there.
    const other = page.locator('iframe').last().contentFrame();
    await expect(other.locator('body')).toHaveAttribute('data-sent', 'true');
    await expectIgnored(host);
    await host.send({ isrscope: 1, type: 'seek', frame: 12 });
    await expect.poll(() => host.currentFrame()).toBe(12);
    await host.idle();
  });

  await test.step('an invalid message gets an error with the field and the reason, and changes nothing', async () => {
    const cases = [
      [{ isrscope: 1, type: 'fly' }, 'type', /^The type of the message must be play/],
      [
        { isrscope: 2, type: 'play' },
        'isrscope',
        /^The version of the message must be the number 1/,
      ],
      [
        { isrscope: 1, type: 'seek', frame: 'x' },
        'frame',
        /^A seek must name a frame, as a whole number/,
      ],
      [
        { isrscope: 1, type: 'seek', frame: 64 },
        'frame',
        /^There is no frame 64: the last one is 63/,
      ],
      [{ isrscope: 1, type: 'seek', beat: 'nowhere' }, 'beat', /has no beat “nowhere”/],
    ] as const;
    for (const [message, field, reason] of cases) {
      const before = (await host.messages()).length;
      await host.send(message);
      const { data } = await host.waitForMessage({ type: 'error', field }, before);
      expect(data['reason']).toMatch(reason);
    }
    // Messages of other libraries get no response, so the next message received belongs to the seek.
    const before = (await host.messages()).length;
    await host.send({ source: 'another library' });
    await host.send('text');
    await host.send({ isrscope: 1, type: 'error', field: 'a', reason: 'sent back' });
    await host.send({ isrscope: 1, type: 'seek', frame: 13 });
    await host.waitForMessage({ type: 'frame', frame: 13 }, before);
    expect((await host.messages())[before]?.data).toMatchObject({ type: 'frame', frame: 13 });
    expect(await host.currentFrame()).toBe(13);
  });

  await host.close();
});
