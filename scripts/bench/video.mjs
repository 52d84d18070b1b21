// Both functions make a WebM at 1920x1080 and 30 fps, and return { workSeconds, videoSeconds, bytes, memoryBytes }.
// `memoryBytes` is resident memory, or null on systems without /proc.
import { statSync } from 'node:fs';
import { recordScenarios } from '../record/video.mjs';
import { startedBytes, watchMemory } from '../record/memory.mjs';
import { optionsOf } from '../record/options.mjs';
import { openSite } from '../record/site.mjs';

/** Exports one step through the page's dialog. The memory is what the export adds to the browser's. */
export async function measureExport(context, url) {
  const page = await context.newPage();
  await page.goto(`${url}#/kafka/slow-follower/20`);
  await page.waitForSelector('[data-idle="true"]');
  await page.keyboard.press('v');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', { name: /^Step “/ }).check();
  await dialog.getByLabel('Size').selectOption('1080');
  const save = dialog.getByRole('link', { name: 'Save video' });
  const before = startedBytes();
  const stopWatching = watchMemory(startedBytes);
  const started = performance.now();
  let peak;
  try {
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await save.waitFor({ timeout: 300_000 });
  } finally {
    peak = stopWatching();
  }
  const workSeconds = (performance.now() - started) / 1_000;
  const videoSeconds = await page.evaluate(async () => {
    const video = document.querySelector('dialog video');
    if (video.readyState < 1) await new Promise((resolve) => (video.onloadedmetadata = resolve));
    return video.duration;
  });
  const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
  const bytes = statSync(await download.path()).size;
  await page.close();
  return { workSeconds, videoSeconds, bytes, memoryBytes: peak === null ? null : peak - before };
}

/** Records the first 30 s of a scenario. The memory is that of this process and all its browsers. */
export async function measureRecorder(root, pageDir, outDir) {
  const args = ['slow-follower', '--size', '1920x1080', '--seconds', '30', '--out', outDir];
  const site = await openSite(root, pageDir);
  const stopWatching = watchMemory();
  try {
    const [video] = await recordScenarios(site, optionsOf(args), new AbortController().signal);
    const { seconds: workSeconds, length: videoSeconds, bytes } = video;
    return { workSeconds, videoSeconds, bytes, memoryBytes: stopWatching() };
  } finally {
    stopWatching();
    await site.close();
  }
}
