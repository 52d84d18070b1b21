import type { Browser } from 'playwright';

/** A GIF counts in hundredths of a second. */
export const FRAME_MS = 100;
/** The first and the last picture stay for this many frames. */
const HELD_FRAMES = { first: 10, last: 40 };

/** Plays the home page's scenario on a stopped clock, and yields each picture as a PNG with its number of frames. */
export async function* oneMinutePictures({
  browser,
  url,
}: {
  browser: Browser;
  url: string;
}): AsyncGenerator<[png: Buffer, count: number]> {
  const page = await browser.newPage({
    viewport: { width: 1100, height: 720 },
    // As wide as a README shows it, which keeps the file under 3 MB.
    deviceScaleFactor: 0.8,
    locale: 'en-US',
    colorScheme: 'light',
    serviceWorkers: 'block',
  });
  await page.clock.install({ time: 0 });
  await page.goto(url);
  const figure = page.getByTestId('one-minute').locator('figure');
  await figure.locator('[aria-busy="false"]').waitFor();
  await figure.scrollIntoViewIfNeeded();
  const clip = await figure.boundingBox();
  if (clip === null) throw new Error('The home page does not show its player.');
  await page.clock.pauseAt(600_000);
  await figure.getByRole('button', { name: 'Play' }).dispatchEvent('click');
  yield [await page.screenshot({ clip }), HELD_FRAMES.first];
  for (let isPlaying = true; isPlaying;) {
    await page.clock.runFor(FRAME_MS);
    isPlaying = await figure.getByRole('button', { name: 'Pause' }).isVisible();
    yield [await page.screenshot({ clip }), isPlaying ? 1 : HELD_FRAMES.last];
  }
  await page.close();
}
