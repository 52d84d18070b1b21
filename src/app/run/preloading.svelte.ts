import { nextPaint } from './pacing';
import type { Session } from './session.svelte';

/** Preloads all frames of each run with a measured axis after its first paint. A component that drags through a run calls this as it initializes. */
export function preloadRuns(session: Session): void {
  $effect(() => {
    if (session.overview?.playing.isMeasured === true)
      void nextPaint().then(() => session.preload());
  });
}
