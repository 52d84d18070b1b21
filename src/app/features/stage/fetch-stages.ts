import { stageOf } from './model-stages';

/**
 * Fetches every stage ahead of its first frame, and what a stage first wants in the middle of a drag. Never rejects: a
 * stage that is missing says so when it is wanted.
 */
export async function fetchStages(): Promise<void> {
  await Promise.allSettled([
    stageOf({ hasController: true }),
    stageOf({ hasController: false }),
    import('./marks/WindowControl.svelte'),
  ]);
}
