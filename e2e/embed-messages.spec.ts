import type { Page } from '@playwright/test';
import { iframeHtml, HostPage, hostHtml, hostServer } from './embed-host';
import { KAFKA_SCENARIO } from './embedded-page';
import { expect, test } from './simulator-page';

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

test('only a cross-origin host that is named controls the embed, and it receives the position', async ({
  page,
  baseURL,
}) => {
  const host = await crossOrigin(page, baseURL, (origin) => `&frame=12&origin=${origin}`);
  const ready = await host.waitForMessage({ type: 'ready', scenario: 'slow-follower' });
  expect(ready.origin).toBe(new URL(baseURL ?? '').origin);
  await host.waitForMessage({ type: 'frame', frame: 12 });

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
  });

  await host.send({ isrscope: 1, type: 'fly' });
  await host.waitForMessage({ type: 'error', field: 'type' });
  await host.send({ isrscope: 1, type: 'seek', frame: 38 });
  await host.waitForMessage({ type: 'frame', frame: 38, timeMs: 115_650 });
  expect(await host.currentFrame()).toBe(38);
  await host.send({ isrscope: 1, type: 'play' });
  await host.waitForMessage({ type: 'frame', frame: 39 });
  await host.send({ isrscope: 1, type: 'pause' });
  await expect(host.frame.getByRole('button', { name: 'Play (Space)' })).toBeVisible();
  await host.close();
});

test('with another origin in the URL, no message is accepted, and not even the height is sent', async ({
  page,
  baseURL,
}) => {
  const host = await crossOrigin(
    page,
    baseURL,
    () => '&frame=12&resize=1&origin=https://other.example',
  );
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
