import type { FrameIndex } from '#core/ids';
import { IMPORTANCE } from './importance';
import type { Rows } from './rows';

/** The frames that tell a run's story, in order: the first, the faults and all that matters more, and the last event. */
export function notableFrames({ importances }: Pick<Rows, 'importances'>): readonly FrameIndex[] {
  const end = importances.findLastIndex((importance) => importance > IMPORTANCE.idle);
  return importances.flatMap((importance, frame) =>
    frame === 0 || frame === end || importance >= IMPORTANCE.fault ? frame : [],
  );
}
