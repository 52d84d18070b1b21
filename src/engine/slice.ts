import { isLive, type Command } from '#core/command';
import type { StepNumber } from '#core/ids';
import type { MessageTransition } from '#core/message-transition';
import type { Model, StepPart } from '#core/model';
import { takePart, type StepFrame } from '#core/step';

/**
 * What the model runs in one go: a whole step, or a part of a long one. A step can cover hours or handle a million
 * messages, so it is run, checkpointed and replayed in parts. The frames are the same wherever it is split.
 *
 * A position in a live step is the cluster time that has passed, in ms. In any other step it is the number of messages
 * and timers that have been handled.
 */
export interface Slice<State> {
  readonly step: StepNumber;
  /** Null for the opening. */
  readonly command: Command | null;
  /** The state before the step; null if the slice begins with it. */
  readonly start: State | null;
  readonly from: number;
  /** Null if it reaches the end of the step. A step that is not live can also end before this position. */
  readonly to: number | null;
}

interface SliceResult<State> {
  /** Can be none. */
  readonly frames: readonly StepFrame<State>[];
  /** Can be later than the last frame. */
  readonly state: State;
  readonly endsStep: boolean;
  /** The messages and timers that were handled, including those of a look ahead. */
  readonly work: number;
}

export function runSlice<State>(
  model: Model<State>,
  before: State,
  slice: Slice<State>,
  tell?: (travel: MessageTransition, frames: number) => void,
): SliceResult<State> {
  const { step, command, start, from, to } = slice;
  if (!isLive(command)) {
    const part = new Part(start, (to ?? Infinity) - from);
    const { frames, state } = takePart(model, before, slice, part, tell);
    return { frames, state, endsStep: !part.isSuspended, work: part.work };
  }
  const part = new Part<State>(null, Infinity);
  const endsStep = to === null;
  const clock: Command = endsStep
    ? { ...command, ms: command.ms - from }
    : { type: 'advanceClock', ms: to - from, live: true };
  const { frames, state } = takePart(model, before, { step, command: clock }, part, tell);
  const { work, handled } = part;
  const event = frames.at(-1)?.event;
  if (event?.type !== 'ClockAdvanced') return { frames, state, endsStep, work };
  // Only the end of the whole step has a frame that says where the clock stopped.
  const closing = { event: { ...event, fromMs: event.fromMs - from }, state, handled };
  return {
    frames: endsStep ? frames.with(-1, closing) : frames.slice(0, -1),
    state,
    endsStep,
    work,
  };
}

class Part<State> implements StepPart<State> {
  isSuspended = false;
  work = 0;
  handled = 0;

  constructor(
    readonly start: State | null,
    /** How many messages and timers it handles. */
    private readonly most: number,
  ) {}

  suspend(): boolean {
    this.isSuspended = this.handled >= this.most;
    return this.isSuspended;
  }

  count(kind: 'real' | 'trial'): void {
    this.work += 1;
    if (kind === 'real') this.handled += 1;
  }
}
