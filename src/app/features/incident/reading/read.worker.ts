import type { PartitionEvidence } from '../../../../evidence/evidence';
import { readStreams, type StreamInput } from '../../../../evidence/read-streams';
import type { ReadInput, ReadMessage } from './protocol';

const CHUNK_BYTES = 1 << 20;
const PROGRESS_INTERVAL_MS = 100;
const ENTRIES_PER_BATCH = 2000;

function post(message: ReadMessage): void {
  self.postMessage(message);
}

self.onmessage = ({ data }: MessageEvent<readonly ReadInput[]>) => {
  read(data).catch((error: unknown) => {
    post({ type: 'failed', message: error instanceof Error ? error.message : String(error) });
  });
};

async function read(inputs: readonly ReadInput[]): Promise<void> {
  const reading = await readStreams(streamsOf(inputs));
  let partitions: PartitionEvidence[] = [];
  let entries = 0;
  for (const partition of reading.partitions()) {
    partitions.push(partition);
    entries += partition.states.length + partition.facts.length;
    if (entries < ENTRIES_PER_BATCH) continue;
    post({ type: 'partitions', partitions });
    partitions = [];
    entries = 0;
  }
  post({ type: 'partitions', partitions });
  post({ type: 'done', cluster: reading.cluster() });
}

function* streamsOf(inputs: readonly ReadInput[]): Generator<StreamInput> {
  const all = inputs.map((input) =>
    'file' in input ? input : { name: input.name, file: new Blob([input.text]) },
  );
  const totalBytes = all.reduce((sum, { file }) => sum + file.size, 0);
  let finishedBytes = 0;
  let reportedMs = -Infinity;
  for (const { name, file } of all) {
    yield {
      name,
      async *chunks() {
        for (let at = 0; at < file.size; at += CHUNK_BYTES) {
          if (performance.now() - reportedMs >= PROGRESS_INTERVAL_MS) {
            reportedMs = performance.now();
            post({
              type: 'progress',
              progress: { name, bytesRead: finishedBytes + at, totalBytes },
            });
          }
          yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
        }
      },
    };
    finishedBytes += file.size;
  }
}
