import { PNG } from 'pngjs';
import type { Site } from '#video/recorder/stage';
import { writeVideoFile } from '#video/recorder/video-file';

/** A GIF counts in hundredths of a second. */
const FRAME_MS = 100;
/** The first and the last picture stay for this many frames. */
const HELD_FRAMES = { first: 10, last: 40 };

/** Plays the home page's scenario on a stopped clock, and writes it as a GIF. Returns a summary. */
export async function recordOneMinute(site: Site, file: string): Promise<string> {
  const page = await site.browser.newPage({
    viewport: { width: 1100, height: 720 },
    // As wide as a README shows it, which keeps the file under 3 MB.
    deviceScaleFactor: 0.8,
    locale: 'en-US',
    colorScheme: 'light',
    serviceWorkers: 'block',
  });
  await page.clock.install({ time: 0 });
  await page.goto(site.url);
  const figure = page.getByTestId('one-minute').locator('figure');
  await figure.locator('[aria-busy="false"]').waitFor();
  await figure.scrollIntoViewIfNeeded();
  const clip = await figure.boundingBox();
  if (clip === null) throw new Error('The home page does not show its player.');
  await page.clock.pauseAt(600_000);
  await figure.getByRole('button', { name: 'Play' }).dispatchEvent('click');
  const first = await page.screenshot({ clip });
  const { width, height } = PNG.sync.read(first);
  const options = { format: 'gif', width, height, fps: 1_000 / FRAME_MS } as const;
  const { signal } = new AbortController();
  const { summary } = await writeVideoFile({ site, options, signal, file }, async (add) => {
    await add(first, HELD_FRAMES.first);
    for (let isPlaying = true; isPlaying;) {
      await page.clock.runFor(FRAME_MS);
      isPlaying = await figure.getByRole('button', { name: 'Pause' }).isVisible();
      await add(await page.screenshot({ clip }), isPlaying ? 1 : HELD_FRAMES.last);
    }
  });
  await page.close();
  return summary;
}
