// Makes the manual's screenshots and the README's animation from the built page: npm run build, then npm run pictures.
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { openGif } from './record/gif.mjs';
import { openSite } from './record/site.mjs';
import { openStage } from './record/stage.mjs';
import { importTypeScript } from './typescript.mjs';

const FILE = 'docs/pictures/replication.gif';
const SCENARIO = 'follower-leaves-the-isr';
/** The steps to stay at, in ms: one record's journey, a held high watermark, and the ISR shrink. The last ends it. */
const PAUSES = { start: 600, healthy: 1_000, waiting: 1_500, proposed: 1_500, confirmed: 3_000 };
const VIEW = { width: 1200, height: 460, theme: 'light' };
/** 60 ms a frame, since a GIF counts in hundredths of a second. */
const FPS = 1_000 / 60;

const root = fileURLToPath(new URL('..', import.meta.url));
const { stillsOf } = await importTypeScript('src/video/layout/plan.ts');
const { takeScreenshots } = await importTypeScript('scripts/pictures/screenshots.ts');
const site = await openSite(root, 'dist');
try {
  for (const file of await takeScreenshots(site, `${root}docs/pictures`))
    console.log(`docs/pictures/${file}`);
  const stage = await openStage(site, VIEW);
  const { beats, durations } = await stage.open(SCENARIO);
  const pauses = new Map(
    beats.filter(({ label }) => label in PAUSES).map(({ label, frame }) => [frame, PAUSES[label]]),
  );
  const shots = durations
    .slice(0, Math.max(...pauses.keys()) + 1)
    .flatMap((ms, frame) => [
      { ms, frame, moves: true },
      { ms: pauses.get(frame) ?? 0, frame, moves: false },
    ])
    .filter(({ ms }) => ms > 0)
    .map((shot) => ({ ...shot, words: { kind: 'title' } }));
  mkdirSync(`${root}docs/pictures`, { recursive: true });
  const gif = await openGif({ file: root + FILE, fps: FPS });
  for (const { shown, count } of stillsOf(shots, FPS)) {
    await gif.add(await stage.stageOnly({ position: shown.position, level: 'basic' }), count);
  }
  console.log(`${FILE}: ${Math.round((await gif.finish()) / 1_000)} kB`);
} finally {
  await site.close();
}
