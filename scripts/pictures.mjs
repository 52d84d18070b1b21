// Makes the manual's screenshots and the README's animation from the built page: npm run build, then npm run pictures.
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { openGif } from './record/gif.mjs';
import { openSite } from './record/site.mjs';
import { importTypeScript } from './typescript.mjs';

const FILE = 'docs/pictures/replication.gif';

const root = fileURLToPath(new URL('..', import.meta.url));
const { FRAME_MS, oneMinutePictures } = await importTypeScript('scripts/pictures/one-minute.ts');
const { takeScreenshots } = await importTypeScript('scripts/pictures/screenshots.ts');
const site = await openSite(root, 'dist');
try {
  for (const file of await takeScreenshots(site, `${root}docs/pictures`))
    console.log(`docs/pictures/${file}`);
  mkdirSync(`${root}docs/pictures`, { recursive: true });
  const gif = await openGif({ file: root + FILE, fps: 1_000 / FRAME_MS });
  for await (const [png, count] of oneMinutePictures(site))
    await gif.add(png.toString('base64'), count);
  console.log(`${FILE}: ${Math.round((await gif.finish()) / 1_000)} kB`);
} finally {
  await site.close();
}
