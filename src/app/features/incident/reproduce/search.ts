import type { Goal } from '../../../../evidence/reproduce/goal';
import type { Reproduction, SearchMessage } from '../../../../evidence/reproduce/reproduction';

/** Searches in a worker of its own. Resolves with null once `signal` aborts, and rejects if the worker fails. */
export function search(
  goal: Goal,
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<Reproduction | null> {
  const worker = new Worker(new URL('../../../../worker/reproduce.worker.ts', import.meta.url), {
    type: 'module',
  });
  return new Promise<Reproduction | null>((resolve, reject) => {
    signal.addEventListener('abort', () => {
      resolve(null);
    });
    worker.onerror = (event) => {
      event.preventDefault();
      reject(new Error(event.message));
    };
    worker.onmessage = ({ data }: MessageEvent<SearchMessage>) => {
      if (data.type === 'progress') onProgress(data.share);
      else resolve(data.reproduction);
    };
    worker.postMessage(goal);
  }).finally(() => {
    worker.terminate();
  });
}
