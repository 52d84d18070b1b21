import type { Command } from './command';
import type { SimulationEvent } from './event';
import type { StepNumber } from './ids';
import type { Model, StepContext, StepPart } from './model';
import type { MessageTransition } from './message-transition';

/** What one event did: the event and the state after it. */
export interface StepFrame<State> {
  readonly event: SimulationEvent;
  readonly state: State;
  /** How many messages and timers its part of the step had handled. Frames with the same number have one cause. */
  readonly handled: number;
}

type Part<State> = StepPart<State> & { readonly isSuspended: boolean; readonly handled: number };

/**
 * Runs one command (or the opening, `null`) through a model and returns a frame for each event, in order, at
 * least one. Pure: the given state is not changed. `tell` hears of every message, with the number of frames that were
 * there before. Throws when the model emits nothing, which is our bug.
 */
export function takeStep<State>(
  model: Model<State>,
  before: State,
  step: StepNumber,
  command: Command | null,
  tell?: (travel: MessageTransition, frames: number) => void,
): readonly StepFrame<State>[] {
  return decideStep(model, new StepTurn(before, step, tell, undefined), command).frames;
}

/** Like {@link takeStep} for one part of a step. A part that was suspended can have no frames, and its state is later. */
export function takePart<State>(
  model: Model<State>,
  before: State,
  { step, command }: { readonly step: StepNumber; readonly command: Command | null },
  part: Part<State>,
  tell?: (travel: MessageTransition, frames: number) => void,
): { readonly frames: readonly StepFrame<State>[]; readonly state: State } {
  return decideStep(model, new StepTurn(before, step, tell, part), command);
}

function decideStep<State>(
  model: Model<State>,
  turn: StepTurn<State>,
  command: Command | null,
): StepTurn<State> {
  if (command === null) model.open(turn);
  else model.decide(turn, command);
  if (turn.part?.isSuspended === true) return turn;
  // What was written after the last event is seen with it.
  const last = turn.frames.pop();
  if (last === undefined)
    throw new Error(`${model.id} answered step ${turn.step} without an event`);
  turn.frames.push({ event: last.event, state: turn.state, handled: last.handled });
  return turn;
}

/** A class: every turn has one shape, and reading its state costs nothing. An object with a getter is several times slower. */
class StepTurn<State> implements StepContext<State> {
  readonly frames: StepFrame<State>[] = [];
  readonly tell: StepContext<State>['tell'];

  constructor(
    public state: State,
    readonly step: StepNumber,
    tell: ((travel: MessageTransition, frames: number) => void) | undefined,
    readonly part: Part<State> | undefined,
  ) {
    this.tell =
      tell === undefined
        ? undefined
        : (travel) => {
            tell(travel, this.frames.length);
          };
  }

  write(state: State): void {
    this.state = state;
  }

  emit(event: SimulationEvent): void {
    this.frames.push({ event, state: this.state, handled: this.part?.handled ?? 0 });
  }
}
