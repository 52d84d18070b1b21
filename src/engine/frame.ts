import type { SimulationEvent } from '../core/event';
import type { FrameIndex, StepNumber } from '../core/ids';
import type { Situation } from '../core/invariant';

/** One event and the situation around it. */
export interface Frame {
  readonly index: FrameIndex;
  readonly step: StepNumber;
  readonly event: SimulationEvent;
  readonly before: Situation;
  readonly after: Situation;
}
