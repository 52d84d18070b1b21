import type { FrameIndex } from '#core/ids';
import { lastUpTo } from './last-up-to';

/**
 * Index of the step that was reached last at frame `index`: it stands until the next one is reached. Null before the
 * first. Timeline, notes and talk all ask here. Steps ascend by frame.
 */
export function reachedStep(
  steps: readonly { readonly frame: FrameIndex }[],
  index: FrameIndex,
): number | null {
  // By halving: a run of one's own has a step for each command, and this is asked at every frame.
  const at = lastUpTo(steps, index, ({ frame }) => frame);
  return at < 0 ? null : at;
}
