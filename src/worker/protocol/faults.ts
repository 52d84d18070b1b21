import type { FrameIndex, Ms } from '#core/ids';
import type { FrameTimes } from '#engine/frame-times';

/** On the timeline's clock, which starts at 0. */
export interface FaultSpan {
  readonly fromMs: Ms;
  /** When the repair is complete; null if it never is. */
  readonly toMs: Ms | null;
}

export interface FaultBar extends FaultSpan {
  /** Of its command among the run's commands, from 0. */
  readonly position: number;
  readonly label: string;
  readonly fromFrame: FrameIndex;
  /** False for a fault that nothing repairs, such as a deleted log. It ends when it begins. */
  readonly hasLength: boolean;
}

export type { FrameTimes };

export interface RunFaults {
  readonly bars: readonly FaultBar[];
  readonly times: FrameTimes;
}

export interface FaultEdit {
  readonly position: number;
  /** Null deletes the fault and its repair. */
  readonly span: FaultSpan | null;
  /** The moment to show, on the model's clock. */
  readonly shownMs: Ms;
  /** A draft is shown during a gesture, and never stored. */
  readonly isDraft: boolean;
}
