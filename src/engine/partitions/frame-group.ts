import type { FrameIndex } from '#core/ids';
import type { TrackHandle } from '../track-handle';

/** Frames that are shown as one. Both ends are inclusive. */
export interface FrameGroup {
  readonly first: FrameIndex;
  readonly last: FrameIndex;
}

/** Looking further would cost more than a jump may. */
const REACH_MAX = 2_000;

/**
 * The frames that stepping passes at once. In the whole cluster, those are all that one command, message or timer made.
 * In one partition, they are a frame of its own and the other partitions' frames before it.
 */
export function groupAround(track: TrackHandle, frame: FrameIndex): FrameGroup {
  const { partitions, hasSameCause } = track.inPartition(null).rows;
  const { partition } = track;
  const continues = (at: FrameIndex): boolean =>
    partition === null
      ? hasSameCause[at] === true
      : (partitions[at - 1] ?? partition) !== partition;
  let [first, last] = [frame, frame];
  while (frame - first < REACH_MAX && continues(first)) first -= 1;
  while (last - frame < REACH_MAX && last + 1 < track.frameCount && continues(last + 1)) last += 1;
  return { first, last };
}
