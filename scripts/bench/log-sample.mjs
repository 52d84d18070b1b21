// One sample of logs.mjs, in a process of its own so that the peak memory is its own: FILE [READER_BUNDLE PACKER_BUNDLE]
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { peakMegabytes } from './peak-memory.mjs';

const [file, bundle, packerBundle] = process.argv.slice(2);
const reader = bundle === undefined ? null : await import(pathToFileURL(bundle).href);
const packer = packerBundle === undefined ? null : await import(pathToFileURL(packerBundle).href);

async function splitIntoLines() {
  let count = 0;
  let rest = '';
  for await (const chunk of createReadStream(file, 'utf8')) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop();
    count += lines.length;
  }
  return count;
}

async function* chunks() {
  const handle = await open(file);
  const buffer = new Uint8Array(1 << 20);
  for (let result; (result = await handle.read(buffer)).bytesRead > 0;) {
    yield buffer.subarray(0, result.bytesRead);
  }
  await handle.close();
}

/** Does what the page's worker does, except posting the result. */
async function read() {
  const reading = await reader.readStreams([{ name: file, chunks }]);
  const { partitions } = await packer.packReading(reading);
  return partitions.lines.length;
}

const start = process.cpuUsage();
const count = await (reader === null ? splitIntoLines() : read());
const { user, system } = process.cpuUsage(start);
if (count === 0) throw new Error(`Nothing was found in ${file}.`);
console.log(JSON.stringify({ ms: (user + system) / 1e3, mb: peakMegabytes() }));
