import { writeFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { chunk } from 'es-toolkit';
import { PNG } from 'pngjs';
import { defined } from '#sim/core/testing/defined';
import { countBeyondOnePixel, NOISE_PIXELS } from '#scripts/record/compare-images';
import { openSite } from '#scripts/record/site.mjs';
import { importTypeScript } from '#scripts/typescript.mjs';
import type * as Recorder from '#app/show/video/testing/recorder';

/** Screenshots of each video. */
const SCREENSHOTS = 3;
/** Frames between the screenshots are painted too, so whatever they leave behind is seen. */
const PAINTED_FRAMES = 15;

const VIDEOS: [name: string, subject: [id: string, tryAt?: string], args: string[]][] = [
  ['the four animations', ['replication-in-one-minute'], []],
  ['a comparison in the dark', ['#/kips/lost-record'], ['--theme', 'dark']],
  ['a vertical Try it', ['leader-failover', 'try'], ['--vertical']],
  ['slides and questions in Chinese', ['talk-5'], ['--lang', 'zh']],
];

test('painted frames equal screenshots', async () => {
  const { optionsOf, openStage, shotsOfClip, stillsOf } = (await importTypeScript(
    'src/app/show/video/testing/recorder.ts',
  )) as typeof Recorder;
  const site = await openSite(process.cwd(), () => 'dist');
  try {
    for (const [name, subject, args] of VIDEOS) {
      const options = optionsOf(['--fps', '1', ...args]);
      const stage = await openStage(site, options);
      const script = await stage.open(...subject);
      const stills = stillsOf(shotsOfClip(script, options.clip, options), options.fps);
      await stage.page.evaluate(() => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(`#app { display: none !important }
          [data-testid='video-frame'] { visibility: visible !important; inset: 0; background: var(--stage) }`);
        document.adoptedStyleSheets = [sheet];
      });
      expect(stills.length).toBeGreaterThan(10);
      const spread = chunk(stills, Math.ceil(stills.length / PAINTED_FRAMES)).flatMap((near) =>
        near.slice(-1),
      );
      for (const part of chunk(spread, Math.ceil(spread.length / SCREENSHOTS))) {
        await stage.page.evaluate(async (all) => {
          for (const { shown } of all) await window.isrscopeFilm?.paint(shown);
        }, part);
        const { shown } = defined(part.at(-1));
        const painted = await stage.picture(shown);
        const real = await stage.page.screenshot();
        const count = countBeyondOnePixel(PNG.sync.read(painted), PNG.sync.read(real));
        if (count > NOISE_PIXELS)
          for (const [kind, body] of Object.entries({ painted, real }))
            await writeFile(test.info().outputPath(`${kind}.png`), body);
        expect(
          count,
          `${name}: pixels that differ at cue ${shown.cue}, position ${shown.position}`,
        ).toBeLessThanOrEqual(NOISE_PIXELS);
      }
      await stage.close();
    }
  } finally {
    await site.close();
  }
});
