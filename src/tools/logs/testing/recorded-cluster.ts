import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { SAMPLES } from './sample-files';

export const RECORDED_CLUSTER = join(SAMPLES, 'recorded-cluster');

/** The files of the recorded cluster whose names match, unpacked and in the order of their names. */
export function recordedFiles(pattern: RegExp) {
  return readdirSync(RECORDED_CLUSTER)
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => {
      const bytes = readFileSync(join(RECORDED_CLUSTER, name));
      return { name, text: String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes) };
    });
}
