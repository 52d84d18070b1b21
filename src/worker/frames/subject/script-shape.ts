import type { Flight } from '#core/flight';
import type { FrameIndex } from '#core/ids';
import type { PlaybackPlan } from '#engine/playback/transition';
import type { Staging } from '../../protocol';
import type { EndingStep } from './subject';

/** A still of a lesson: a step, or a question between two steps. */
interface Stop extends EndingStep {
  readonly frame: FrameIndex;
  readonly isQuestion?: boolean;
}

/** What decides the picture of each frame of a run. */
export interface Script {
  readonly plan: PlaybackPlan;
  /** In the order of their frames, as far as the run follows its scenario. */
  readonly stops: readonly Stop[];
  /** The frames at which a question is asked. */
  readonly askedAt: readonly FrameIndex[];
  /** Those of them whose question is about the ISR. */
  readonly isrAskedAt: readonly FrameIndex[];
  /** From this frame on, every frame has a caption from the run's story. */
  readonly captionedFrom: FrameIndex;
  /** How a message is drawn, if at all. Absent: as it is. */
  readonly drawn?: (flight: Flight) => Flight | [];
  stagingAt(frame: FrameIndex): Staging;
  stepEndingAt(frame: FrameIndex): EndingStep | undefined;
}
