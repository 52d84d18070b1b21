import type { Command } from './command';
import type { SimulationEvent } from './event';
import type { CommandNumber } from './ids';
import type { Model, CommandContext, CommandPart } from './model';
import type { MessageTransition } from './message-transition';

/** What one event did: the event and the state after it. */
export interface CommandFrame<State> {
  readonly event: SimulationEvent;
  readonly state: State;
  /** How many messages and timers its part of the command had handled. Frames with the same number have one cause. */
  readonly handled: number;
}

type Part<State> = CommandPart<State> & { readonly isSuspended: boolean; readonly handled: number };

/**
 * Runs one command (or the opening, `null`) through a model and returns a frame for each event, in order, at
 * least one. Pure: the given state is not changed. `tell` hears of every message, with the number of frames that were
 * there before. Throws when the model emits nothing, which is our bug.
 */
export function executeCommand<State>(
  model: Model<State>,
  before: State,
  commandNumber: CommandNumber,
  command: Command | null,
  tell?: (travel: MessageTransition, frames: number) => void,
): readonly CommandFrame<State>[] {
  return decideCommand(model, new CommandTurn(before, commandNumber, tell, undefined), command)
    .frames;
}

/** Like {@link executeCommand} for one part of a command. A part that was suspended can have no frames, and its state is later. */
export function executePart<State>(
  model: Model<State>,
  before: State,
  {
    commandNumber,
    command,
  }: { readonly commandNumber: CommandNumber; readonly command: Command | null },
  part: Part<State>,
  tell?: (travel: MessageTransition, frames: number) => void,
): { readonly frames: readonly CommandFrame<State>[]; readonly state: State } {
  return decideCommand(model, new CommandTurn(before, commandNumber, tell, part), command);
}

function decideCommand<State>(
  model: Model<State>,
  turn: CommandTurn<State>,
  command: Command | null,
): CommandTurn<State> {
  if (command === null) model.open(turn);
  else model.decide(turn, command);
  if (turn.part?.isSuspended === true) return turn;
  // What was written after the last event is seen with it.
  const last = turn.frames.pop();
  if (last === undefined)
    throw new Error(`${model.id} answered command ${turn.commandNumber} without an event`);
  turn.frames.push({ event: last.event, state: turn.state, handled: last.handled });
  return turn;
}

/** A class: every turn has one shape, and reading its state costs nothing. An object with a getter is several times slower. */
class CommandTurn<State> implements CommandContext<State> {
  readonly frames: CommandFrame<State>[] = [];
  readonly tell: CommandContext<State>['tell'];

  constructor(
    public state: State,
    readonly commandNumber: CommandNumber,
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
