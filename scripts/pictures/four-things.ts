import { copyFileSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import type { Site } from '#hosts/recorder/stage';
import { writeVideoFile } from '#hosts/recorder/video-file';

/** A GIF counts in hundredths of a second. */
const FRAME_MS = 100;
/** How many frames each of the home page's loops moves for. With their last pictures, they take 20 s. */
const MOVING_FRAMES = [28, 30, 70, 40];
const HELD_FRAMES = 8;

/** Drags the slider of each of the home page's loops in turn, and writes that as a GIF. Returns a summary. */
export async function recordFourThings(site: Site, file: string): Promise<string> {
  const page = await site.browser.newPage({
    viewport: { width: 860, height: 720 },
    deviceScaleFactor: 1,
    locale: 'en-US',
    colorScheme: 'light',
    serviceWorkers: 'block',
  });
  await page.goto(site.url);
  await page
    .locator('[data-testid=loop][aria-busy=false]')
    .nth(MOVING_FRAMES.length - 1)
    .waitFor();
  const things = await page.getByTestId('four-things').getByRole('listitem').all();
  const pictures: { png: Buffer; frames: number }[] = [];
  for (const [at, thing] of things.entries()) {
    const count = MOVING_FRAMES[at] ?? 0;
    for (let frame = 1; frame <= count; frame += 1) {
      await thing.getByRole('slider').evaluate(async (slider: HTMLInputElement, share) => {
        slider.valueAsNumber = share * Number(slider.max);
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        await new Promise(requestAnimationFrame);
      }, frame / count);
      pictures.push({ png: await thing.screenshot(), frames: frame < count ? 1 : 1 + HELD_FRAMES });
    }
  }
  await page.close();
  const { width, height } = PNG.sync.read(pictures[0]?.png ?? Buffer.of());
  const options = { format: 'gif', width, height, fps: 1_000 / FRAME_MS } as const;
  const { signal } = new AbortController();
  // The recorder replaces only its own files, and keeps a ledger beside them.
  using folder = mkdtempDisposableSync(join(tmpdir(), 'isrscope-pictures-'));
  const task = { site, options, signal, file: join(folder.path, 'video.gif') };
  const { summary } = await writeVideoFile(task, async (add) => {
    for (const { png, frames } of pictures) await add(png, frames);
  });
  copyFileSync(task.file, file);
  return summary;
}
