// One sample of simulation.ts, in a process of its own. Prints JSON to the standard error.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Main from '#cli/main';
import type { Installation } from '#cli/subcommand';
import type * as ReadFile from '#files/read-file';
import type * as Load from '#models/load';

const [folder = '', file = '', task = '', repeats = '0'] = process.argv.slice(2);

const built = (name: string): Promise<unknown> =>
  import(pathToFileURL(join(folder, `${name}.js`)).href);

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

async function simulation() {
  const { readAs } = (await built('read-file')) as typeof ReadFile;
  const { openTrack } = (await built('load')) as typeof Load;
  const run = readAs('run', { text: readFileSync(file, 'utf8'), name: null });
  const simulate = async () => {
    const track = await openTrack(run.modelId, run.config);
    for (const command of run.commands) track.perform(command);
  };
  await simulate();
  const processMs = cpuMs();
  let fastestMs = Infinity;
  for (let repeat = 0; repeat < Number(repeats); repeat += 1) {
    const startMs = cpuMs();
    await simulate();
    fastestMs = Math.min(fastestMs, cpuMs() - startMs);
  }
  return { processMs, fastestMs };
}

async function command() {
  const { main } = (await built('main')) as typeof Main;
  // `run` needs nothing of the installation.
  await main(['run', file, ...(task === 'json' ? ['--json'] : [])], {} as Installation);
  return { processMs: cpuMs() };
}

void (task === 'simulation' ? simulation() : command()).then((sample) => {
  console.error(JSON.stringify(sample));
});
