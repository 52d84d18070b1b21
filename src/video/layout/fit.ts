import type { Ms } from '../../core/ids';
import { splitShots, videoMs } from './frames';
import type { Shot } from './script';

/** How many times faster than on the page a motion can play and still be followed. */
const SPEEDUP_MAX = 3;

/**
 * Shortens a motion to `ms`, so that it keeps up with a voice. If that would be too fast to follow, its beginning
 * becomes a time-lapse, because a step is about its end.
 */
export function fitInto<One extends Omit<Shot, 'chapter'>>(
  motion: readonly One[],
  ms: Ms,
): readonly One[] {
  const wholeMs = videoMs(motion);
  if (wholeMs <= ms) return motion;
  if (wholeMs <= ms * SPEEDUP_MAX) return scaled(motion, ms);
  const [lapse, end] = splitShots(motion, wholeMs - ms);
  return [...scaled(lapse, ms / 2), ...scaled(end, ms / 2)];
}

function scaled<One extends Pick<Shot, 'ms'>>(shots: readonly One[], ms: Ms): readonly One[] {
  const factor = ms / videoMs(shots);
  return shots.map((shot) => ({ ...shot, ms: shot.ms * factor }));
}
