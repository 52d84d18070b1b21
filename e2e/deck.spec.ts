import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { HostPage, hostHtml, hostServer, iframeHtml } from './embed-host';
import { expect, test } from './simulator-page';

const FAILOVER = '#/kafka/leader-failover';
const SCENES = {
  asks: `&projector=1&from=unavailable&to=elected${FAILOVER}`,
  lazy: `&projector=1&from=write&to=returns${FAILOVER}`,
  broken: '#/kafka/no-such-scenario',
};
type Scene = keyof typeof SCENES;

/** Opens a deck of the real reveal.js from a file, as a speaker would. It has a slide for each scene, between two of text. */
async function openDeck(page: Page, baseURL: string | undefined): Promise<void> {
  const reveal = new URL('.', import.meta.resolve('reveal.js')).href;
  const slides = Object.entries(SCENES).map(
    ([id, query]) =>
      `<section id="${id}"><iframe ${id === 'lazy' ? 'data-src' : 'src'}="${baseURL ?? ''}?embed=1&clicker=1${query}"
        width="100%" height="580"></iframe><script src="${baseURL ?? ''}deck.js"></script></section>`,
  );
  const path = test.info().outputPath('deck.html');
  writeFileSync(
    path,
    `<!doctype html><link rel="stylesheet" href="${reveal}reveal.css"><div class="reveal"><div class="slides">
      <section id="title">Title</section>${slides.join('')}<section id="end">End</section>
    </div></div><script src="${reveal}reveal.js"></script><script>Reveal.initialize()</script>`,
  );
  await page.goto(pathToFileURL(path).href);
  await expectSlide(page, 'title');
  await frameOf(page, 'asks').locator('[data-idle]').waitFor({ state: 'attached' });
}

const frameOf = (page: Page, id: string) => page.locator(`#${id} iframe`).contentFrame();

async function expectSlide(page: Page, id: string): Promise<void> {
  await expect(page.locator('.slides > .present')).toHaveId(id);
}

/** Presses a key, and waits for the slide and for the words of its scene. */
async function press(
  page: Page,
  key: string,
  id: Scene | 'title' | 'end',
  words?: RegExp,
): Promise<void> {
  await page.keyboard.press(key);
  await expectSlide(page, id);
  if (words === undefined) return;
  const frame = frameOf(page, id);
  await expect(frame.locator('[data-idle]')).toBeVisible();
  await expect(frame.locator('[data-testid="step-name"], #room-question')).toHaveText(words);
}

test('a clicker passes through the scenes of a reveal.js deck, forwards and backwards', async ({
  page,
  baseURL,
}) => {
  await openDeck(page, baseURL);
  await press(page, 'PageDown', 'asks', /unavailable/);
  const headline = frameOf(page, 'asks').locator('.headline');
  expect(
    await headline.evaluate((text) => parseFloat(getComputedStyle(text).fontSize)),
  ).toBeGreaterThanOrEqual(20);
  await press(page, 'ArrowRight', 'asks', /\?/);
  // After a click in a scene, the clicker still leaves its slide.
  await page.locator('#asks iframe').click();
  await expect(page.locator('#asks iframe')).toBeFocused();
  await press(page, 'Space', 'asks', /elected/);
  await press(page, 'PageDown', 'lazy', /Writes resume/);
  await press(page, 'ArrowDown', 'lazy', /returns/);
  await press(page, 'PageDown', 'broken');
  await press(page, 'PageDown', 'end');

  await press(page, 'PageUp', 'broken');
  // The lazy scene was unloaded, and must start at its end.
  await press(page, 'PageUp', 'lazy', /returns/);
  await press(page, 'Shift+Space', 'lazy', /Writes resume/);
  await press(page, 'PageUp', 'asks', /elected/);
});

test('a host that is not named can press the clicker, and learns only of the ends', async ({
  page,
  baseURL,
}) => {
  const server = await hostServer();
  const query = `?embed=1&clicker=1&parts=stage,sentence&from=healthy&to=crash${FAILOVER}`;
  server.html = hostHtml(iframeHtml(`${baseURL ?? ''}${query}`));
  await page.goto(server.origin);
  const host = new HostPage(page);
  await host.waitForMessage({ type: 'ends', atStart: true });
  await host.send({ isrscope: 1, type: 'seek', beat: 'crash' });
  await host.send({ isrscope: 1, type: 'previous' });
  await host.waitForMessage({ type: 'leave', direction: -1 });
  expect((await host.messages()).map(({ data }) => data['type'])).toEqual([
    'ends',
    'ends',
    'leave',
  ]);
  await server.close();
});
