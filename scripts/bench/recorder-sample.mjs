// One run of `npm run record`, below a process of its own so that its cost is its own: ROOT PAGE_FOLDER ...ARGS
// ROOT may be another checkout, so this knows the recorder only by its flags and its output.
import { execFile } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { familyCpuSeconds, startedBytes, watchMemory } from '../record/memory.mjs';

const [root, pageDir, ...args] = process.argv.slice(2);
const record = (...flags) =>
  promisify(execFile)(process.execPath, [resolve(root, 'scripts/record.mjs'), ...flags]);
const cpuOfChildren = () => {
  const { user, system } = process.cpuUsage();
  return (familyCpuSeconds() ?? NaN) - (user + system) / 1e6;
};

// Builds the recorder, which is not measured.
await record('--help');
const cpuBefore = cpuOfChildren();
// A browser's processes can end without reporting their time to a parent, so the highest reading counts.
const [peakCpu, peakMemory] = [watchMemory(cpuOfChildren), watchMemory(startedBytes)];
const { stdout } = await record('--built', pageDir, ...args);
const sumOf = (pattern) => (stdout.match(pattern) ?? []).reduce((sum, one) => sum + Number(one), 0);
const out = args[args.indexOf('--out') + 1];
const [{ file }] = JSON.parse(readFileSync(resolve(out, 'films.json'), 'utf8'));
console.log(
  JSON.stringify({
    workSeconds: sumOf(/(?<=s of video in )[\d.]+/g),
    videoSeconds: sumOf(/[\d.]+(?= s of video in)/g),
    framesDrawn: sumOf(/\d+(?= frames drawn)/g),
    bytes: statSync(resolve(out, file)).size,
    cpuSeconds: peakCpu() - cpuBefore,
    memoryBytes: peakMemory(),
  }),
);
