import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type FrameLocator, type Page } from '@playwright/test';

/** A message that the host page received from the embed. */
export interface ReceivedMessage {
  readonly origin: string;
  readonly data: Readonly<Record<string, unknown>>;
}

/** A host page that contains `frame` (HTML) and records the messages that it sends. */
export function hostHtml(frame: string): string {
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>A lesson</title><style>
body { margin: 8px } iframe { display: block }
</style></head><body><h1>A lesson</h1>${frame}<script>
window.heard = [];
addEventListener('message', ({ origin, data, source }) => {
  if (source === frames[0]) heard.push({ origin, data });
});
</script></body></html>`;
}

/** A web server with its own origin and one page. Set `html` before opening it. */
export async function hostServer(): Promise<{
  readonly origin: string;
  html: string;
  close(): Promise<void>;
}> {
  const place = { html: '' };
  const server = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8');
    response.end(place.html);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return Object.assign(place, {
    origin: `http://127.0.0.1:${port}`,
    close: () =>
      new Promise<void>((resolve) => {
        server.closeAllConnections();
        server.close(() => {
          resolve();
        });
      }),
  });
}

/** An open host page, with what its own script would do. */
export class HostPage {
  readonly frame: FrameLocator;

  constructor(readonly page: Page) {
    this.frame = page.locator('iframe').first().contentFrame();
  }

  /** Waits until the embed is idle. */
  async idle(): Promise<void> {
    await expect(this.frame.locator('[data-idle="true"]')).toBeVisible();
  }

  /** Sends a message into the frame. */
  async send(message: unknown): Promise<void> {
    await this.page.evaluate((data) => {
      frames[0]?.postMessage(data, '*');
    }, message);
  }

  /** All messages so far. */
  messages(): Promise<readonly ReceivedMessage[]> {
    return this.page.evaluate(() => (window as unknown as { heard: ReceivedMessage[] }).heard);
  }

  /** Waits for a matching message after the first `after` messages, and returns it. */
  async waitForMessage(
    part: Readonly<Record<string, unknown>>,
    after = 0,
  ): Promise<ReceivedMessage> {
    const found = async (): Promise<ReceivedMessage | undefined> =>
      (await this.messages()).slice(after).find(({ data }) => matches(data, part));
    await expect.poll(found, { message: JSON.stringify(part) }).toBeTruthy();
    return (await found()) as ReceivedMessage;
  }

  /** The frame at the embed's playhead. */
  async currentFrame(): Promise<number> {
    return Number(await this.frame.getByRole('slider').getAttribute('aria-valuenow'));
  }
}

function matches(data: ReceivedMessage['data'], part: Readonly<Record<string, unknown>>): boolean {
  return Object.entries(part).every(([name, value]) => data[name] === value);
}

/** The HTML of an iframe that shows a URL. */
export function iframeHtml(address: string): string {
  const src = address.replaceAll('&', '&amp;');
  return `<iframe src="${src}" title="A scenario" width="1100" height="640"></iframe>`;
}
