import type { LongTask } from '#app/run/simulator';
import { MemoryKeyValue } from '../storage/memory-key-value';
import { openTab } from './worlds';

/** One browser profile. Its tabs pause at every chance, and the user cancels once `cancelsAt` holds. */
export function profile() {
  const store = new MemoryKeyValue();
  const user = {
    seen: [] as (LongTask | null)[],
    cancelsAt: (() => false) as (progress: LongTask) => boolean,
  };
  const visit = (intervalMs = 0) => {
    const report = (progress: LongTask | null): void => {
      user.seen.push(progress);
      if (progress === null || !user.cancelsAt(progress)) return;
      progress.controller.abort();
    };
    const openStore = () => Promise.resolve(store);
    return openTab({ openStore, onProgress: report, pauseEveryMs: intervalMs });
  };
  const contents = async () => {
    const keys = await store.keys();
    return { keys, values: await store.read(keys) };
  };
  return { store, user, visit, contents };
}
