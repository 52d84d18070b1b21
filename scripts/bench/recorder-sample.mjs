// The recorder's sample of video.mjs, in a process of its own so that the peak memory is its own: ROOT PAGE_FOLDER ...ARGS
import { watchMemory } from '../record/memory.mjs';
import { optionsOf } from '../record/options.mjs';
import { openSite } from '../record/site.mjs';
import { recordScenarios } from '../record/video.mjs';

const [root, pageDir, ...args] = process.argv.slice(2);
const site = await openSite(root, pageDir);
const stopWatching = watchMemory();
try {
  const [video] = await recordScenarios(site, optionsOf(args), new AbortController().signal);
  const { seconds: workSeconds, length: videoSeconds, bytes } = video;
  console.log(
    `\n${JSON.stringify({ workSeconds, videoSeconds, bytes, memoryBytes: stopWatching() })}`,
  );
} finally {
  stopWatching();
  await site.close();
}
