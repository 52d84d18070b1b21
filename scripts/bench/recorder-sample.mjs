// The recorder's sample of video.mjs, in a process of its own so that the peak memory is its own: ROOT PAGE_FOLDER ...ARGS
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { familyCpuSeconds, watchMemory } from '../record/memory.mjs';

const [root, pageDir, ...args] = process.argv.slice(2);
// ROOT may be another checkout.
const load = (file) => import(pathToFileURL(resolve(root, 'scripts/record', file)).href);
const { optionsOf } = await load('options.mjs');
const { openSite } = await load('site.mjs');
const { recordScenarios } = await load('video.mjs');
const site = await openSite(root, pageDir);
const stopWatching = watchMemory();
try {
  const [video] = await recordScenarios(site, optionsOf(args), new AbortController().signal);
  const { seconds: workSeconds, length: videoSeconds, bytes } = video;
  console.log(
    `\n${JSON.stringify({ workSeconds, videoSeconds, bytes, cpuSeconds: familyCpuSeconds(), memoryBytes: stopWatching() })}`,
  );
} finally {
  stopWatching();
  await site.close();
}
