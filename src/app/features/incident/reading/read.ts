import { evidenceOf, type Evidence, type PartitionEvidence } from '../../../../evidence/evidence';
import type { ReadInput, ReadMessage, ReadProgress } from './protocol';

/** Reads the inputs in a worker of their own. Aborting ends the worker and rejects with an `AbortError`. */
export function read(
  inputs: readonly ReadInput[],
  onProgress: (progress: ReadProgress) => void,
  signal: AbortSignal,
): Promise<Evidence> {
  return new Promise((resolve, reject) => {
    const cancelled = () => new DOMException('Reading was cancelled.', 'AbortError');
    if (signal.aborted) throw cancelled();
    const worker = new Worker(new URL('./read.worker.ts', import.meta.url), { type: 'module' });
    const partitions: PartitionEvidence[] = [];

    function stop(): void {
      worker.terminate();
      signal.removeEventListener('abort', abort);
    }
    function fail(error: Error): void {
      stop();
      reject(error);
    }
    function abort(): void {
      fail(cancelled());
    }

    signal.addEventListener('abort', abort);
    worker.onerror = (event) => {
      fail(new Error(event.message));
    };
    worker.onmessage = ({ data }: MessageEvent<ReadMessage>) => {
      switch (data.type) {
        case 'progress':
          onProgress(data.progress);
          break;
        case 'partitions':
          partitions.push(...data.partitions);
          break;
        case 'done':
          stop();
          resolve(evidenceOf(data.cluster, partitions));
          break;
        case 'failed':
          fail(new Error(data.message));
      }
    };
    worker.postMessage(inputs);
  });
}
