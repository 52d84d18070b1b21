import type { Command } from './command';

/** What a model knows about the commands that disturb a cluster: its faults, and an operator's commands. */
export interface FaultRules<Config> {
  /** Null for any other command. */
  faultOf(command: Command, config: Config): FaultKind | null;
  /** Whether a command does at least what one command of a repair does, as restoring a zone starts a broker. */
  covers(command: Command, repair: Command, config: Config): boolean;
  /** The smallest commands that together do what one command of a repair does, such as one for each link. */
  partsOf(repair: Command, config: Config): readonly Command[];
}

export interface FaultKind {
  /** What undoes it, in order, with the time that must pass in between. Empty if nothing does. */
  readonly repair: readonly Command[];
  /** An operator's request, whose first event does not say what it asks for. */
  readonly isRequest?: true;
}

/** An entry of a model's list of faults, at one place of one cluster. */
export interface PossibleFault<Obstacle extends string = string> extends FaultKind {
  readonly command: Command;
  /** Why it would change nothing now; null if it applies. */
  readonly obstacle: Obstacle | null;
}
