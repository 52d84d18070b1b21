// One sample of cluster.mjs, in a process of its own so that the peak memory is its own: BUNDLE ID,... FILE...
import { createReadStream } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { peakMegabytes } from './peak-memory.mjs';

const [bundle, zone, ...files] = process.argv.slice(2);
const { timeCluster } = await import(pathToFileURL(bundle).href);
// As in src/tools/logs/cli/read-cluster.ts.
setFlagsFromString('--heap-growing-percent=50');
const inputs = files.map((name) => ({ name, chunks: () => createReadStream(name) }));
const times = await timeCluster(inputs, zone.split(',').map(Number));
console.log(JSON.stringify({ ...times, mb: peakMegabytes() }));
