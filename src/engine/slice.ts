import { isLive, type Command } from '../core/command';
import type { Ms, StepNumber } from '../core/ids';
import type { MessageTransition } from '../core/message-transition';
import type { Model } from '../core/model';
import { takeStep, type StepFrame } from '../core/step';

/**
 * What the model runs in one go: a whole step, or a part of a live step. A live step can be hours long, so it is run,
 * checkpointed and replayed in parts. The frames are the same wherever it is split.
 */
export interface Slice {
  readonly step: StepNumber;
  /** Null for the opening. */
  readonly command: Command | null;
  /** The cluster time of a live step that has passed before the slice; 0 for any other step. */
  readonly fromMs: Ms;
  /** Likewise at its end; null if it reaches the end of the step. */
  readonly toMs: Ms | null;
}

/** The frames of a slice, which can be none, and the state after it, which can be later than its last frame. */
export function runSlice<State>(
  model: Model<State>,
  before: State,
  { step, command, fromMs, toMs }: Slice,
  tell?: (travel: MessageTransition, frames: number) => void,
): { readonly frames: readonly StepFrame<State>[]; readonly state: State } {
  if (!isLive(command)) {
    const frames = takeStep(model, before, step, command, tell);
    return { frames, state: frames.at(-1)?.state ?? before };
  }
  const part: Command =
    toMs === null
      ? { ...command, ms: command.ms - fromMs }
      : { type: 'advanceClock', ms: toMs - fromMs, live: true };
  const frames = takeStep(model, before, step, part, tell);
  const { event, state = before } = frames.at(-1) ?? {};
  if (event?.type !== 'ClockAdvanced') return { frames, state };
  // Only the end of the whole step has a frame that says where the clock stopped.
  const closing = { event: { ...event, fromMs: event.fromMs - fromMs }, state };
  return { frames: toMs === null ? frames.with(-1, closing) : frames.slice(0, -1), state };
}
