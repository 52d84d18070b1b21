import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Evidence } from '../evidence';

export const SAMPLES = fileURLToPath(new URL('../samples', import.meta.url));

/** Such as `pasted/kcat-list` and `clusters/lag-shrink`. */
export const SAMPLE_NAMES = ['pasted', 'clusters'].flatMap((folder) =>
  readdirSync(join(SAMPLES, folder))
    .filter((file) => file.endsWith('.expected.json'))
    .map((file) => `${folder}/${file.replace('.expected.json', '')}`),
);

export function pathOfSample(name: string) {
  return join(SAMPLES, name.startsWith('pasted') ? `${name}.txt` : name);
}

export function filesOfSample(name: string) {
  const path = pathOfSample(name);
  if (name.startsWith('pasted')) return [{ name, text: readFileSync(path, 'utf8') }];
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => ({ name: relative(path, file), text: readFileSync(file, 'utf8') }));
}

export function expectedOfSample(name: string) {
  const text = readFileSync(join(SAMPLES, `${name}.expected.json`), 'utf8');
  return JSON.parse(text) as ReturnType<typeof inExpectedShape>;
}

export function inExpectedShape(evidence: Evidence) {
  return {
    partitions: evidence.partitions.map(({ topic, partition, replicas, states }) => ({
      topic,
      partition,
      replicas,
      states: states.map(({ leader, leaderEpoch, isr }) => ({ leader, leaderEpoch, isr })),
    })),
  };
}
