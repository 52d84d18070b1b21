import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { buildCommandLine } from '../package/build.mjs';
import { wholeClusterTable } from './report.mjs';

const ROUNDS = 3;
const SAMPLE = fileURLToPath(new URL('cluster-sample.mjs', import.meta.url));
const ENTRIES = {
  inputs: 'src/tools/logs/bench/cluster-inputs.ts',
  bench: 'src/tools/logs/bench/cluster-bench.ts',
};

/** A Markdown table that compares reading a whole cluster with a tenth of it, and with the questions about it. */
export async function clusterReport({ cluster: { brokers, partitions }, roundsMax }) {
  const folder = mkdtempSync(join(tmpdir(), 'isrscope-cluster-'));
  try {
    await buildCommandLine(ENTRIES, folder);
    const { clusterWorkloads } = await import(pathToFileURL(join(folder, 'inputs.js')).href);
    const [small, large] = [partitions / 10, partitions].map((count) =>
      clusterWorkloads(brokers, count).map((workload) => written(workload, count, folder)),
    );
    for (let round = 0; round < Math.min(ROUNDS, roundsMax); round++) {
      for (const { args, samples } of [...small, ...large])
        samples.push(JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })));
    }
    return wholeClusterTable(
      brokers,
      small.flatMap((tenth, index) => [tenth, { ...large[index], tenth }]),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function written({ name, texts, zone }, partitions, folder) {
  const files = texts.map((text, index) => {
    const file = join(folder, `${name}-${partitions}-${index}.txt`);
    writeFileSync(file, text);
    return file;
  });
  const bytes = files.reduce((sum, file) => sum + statSync(file).size, 0);
  const args = [SAMPLE, join(folder, 'bench.js'), zone.join(), ...files];
  return { name, partitions, bytes, args, samples: [] };
}
