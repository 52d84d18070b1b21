// npm run record -- --help: films of scenarios from the built page, the same every time.
import { fileURLToPath } from 'node:url';
import { checkScreenshots } from './record/check.mjs';
import { recordScenarios } from './record/video.mjs';
import { recordLive } from './record/live/record-live.mjs';
import { optionsOf, USAGE } from './record/options.mjs';
import { openSite } from './record/site.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
/** Raised by Ctrl+C: what is under way is given up, and its file with it. */
const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop.abort());

process.exitCode = await main(process.argv.slice(2));

async function main(args) {
  let options;
  try {
    options = optionsOf(args);
  } catch (error) {
    console.error(`record: ${error.message}\n\n${USAGE}`);
    return 2;
  }
  if (options.help) {
    console.log(USAGE);
    return 0;
  }
  let site;
  try {
    site = await openSite(root, options.built);
    if (options.live.length > 0) {
      await recordLive(site, options, stop.signal);
      return 0;
    }
    if (!options.check) {
      await recordScenarios(site, options, stop.signal);
      return 0;
    }
    const differences = await checkScreenshots(site, options, stop.signal);
    for (const line of differences) console.error(line);
    if (differences.length === 0) return 0;
    console.error(
      '\nIf the change is intended, run npm run record -- --check --update and look at the new screenshots.',
    );
    return 1;
  } catch (error) {
    if (stop.signal.aborted) {
      console.error('\nrecord: stopped; finished videos were kept');
      return 130;
    }
    console.error(`\nrecord: ${error.message}`);
    return 1;
  } finally {
    await site?.close();
  }
}
