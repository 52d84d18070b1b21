import type { FrameData } from '#worker/protocol/index';

/**
 * What the screen shows: `frame` as it is reached from `before`. `progress` runs from 0 (the frame before) to 1
 * (this frame at rest). It is the share of the transition's playing time that has passed, and `motionOf` tells what
 * that shows. With reduced motion it is 1.
 */
export interface Moment {
  /** The frame before, null for the first. */
  readonly before: FrameData | null;
  readonly frame: FrameData;
  readonly progress: number;
  /** What `phaseOf` gives. The playhead's moment has it, so that a component can follow the phase without every paint. */
  readonly phase?: number;
}
