import type { ClusterConfig } from './config';
import type { Command } from './command';
import type { SimulationEvent } from './event';
import type { History, HistoryTracker } from './history';
import type { BrokerId, EndPoint, Offset, PartitionIndex, CommandNumber } from './ids';
import type { MetricIndex } from './metric';
import type { Invariant } from './invariant';
import type { MessageTransition } from './message-transition';
import type { ClusterView } from './view';
import type { Why } from './why';

export type { ClusterConfig } from './config';

/** One command being decided. `state` is always the latest that was written. */
export interface CommandContext<State> {
  readonly state: State;
  readonly commandNumber: CommandNumber;
  /** Sets the state. It is seen with the next event: what changes without one has no frame of its own. */
  write(state: State): void;
  /** Makes a frame of this event and of the state as it was written last. */
  emit(event: SimulationEvent): void;
  /** Only where somebody follows the messages: called for each thing that happens to one, in order. */
  readonly tell?: ((travel: MessageTransition) => void) | undefined;
  /** Only where a long command is run in parts. */
  readonly part?: CommandPart<State> | undefined;
}

/**
 * One part of a command. A model whose clock can run for long asks `suspend` before it handles a message or a timer. If
 * the result is true, it returns at once, and is later given the same command again to continue. The frames must not
 * depend on where a command is split.
 */
export interface CommandPart<State> {
  /** The state before the command if this part continues it; null in the first part. */
  readonly start: State | null;
  suspend(): boolean;
  /** Counts a message or timer that was handled; a `trial` one was handled on a copy, to look ahead. */
  count(kind: 'real' | 'trial'): void;
}

/** What a person points at. A record is named by its broker and offset. */
export type Selection =
  | { readonly kind: 'frame' }
  | { readonly kind: 'broker'; readonly broker: BrokerId }
  | { readonly kind: 'record'; readonly broker: BrokerId; readonly offset: Offset }
  | { readonly kind: 'highWatermark' }
  | { readonly kind: 'isr'; readonly broker: BrokerId | null }
  | { readonly kind: 'request'; readonly request: CommandNumber }
  /** Something on its way, by its id. */
  | { readonly kind: 'message'; readonly message: number }
  | { readonly kind: 'controller' }
  /** The connection between two ends, in both directions. */
  | { readonly kind: 'link'; readonly from: EndPoint; readonly to: EndPoint }
  /** Without `name`: the first client in this role. */
  | { readonly kind: 'client'; readonly role: 'producer' | 'consumer'; readonly name?: string }
  /** A record of the metadata log, by its number. */
  | { readonly kind: 'metadata'; readonly offset: number }
  /** A follower's fetch that waits at a broker. */
  | { readonly kind: 'parkedFetch'; readonly broker: BrokerId; readonly follower: BrokerId };

/** An answer to why: one sentence, the deciding rule with its numbers, and sentences that add to it. */
export interface Explanation {
  readonly sentence: string;
  readonly why: Why;
  readonly notes: readonly string[];
  /** What the selected thing is or carries, field by field. */
  readonly facts?: readonly Fact[];
}

/** A field of something that was selected, with its value as text. */
export interface Fact {
  readonly name: string;
  readonly value: string;
}

/**
 * A replication protocol as a pure state machine: `decide` applies the rules, writes the state and emits events.
 * It uses no clock, no unseeded randomness and no browser. `State` and `Past` are plain data.
 */
export interface Model<State, Config = ClusterConfig, Past extends History = History> {
  readonly id: string;
  /** The model's name, with whatever this configuration changes about it. */
  titleOf(config: Config): string;
  readonly history: HistoryTracker<Past>;
  readonly invariants: readonly Invariant<Past>[];
  readonly metrics: MetricIndex;
  /** The state before the cluster is opened. Throws InputError for a configuration that it rejects. */
  create(config: Config): State;
  /** Command 0: opens the cluster with a fresh topic. */
  open(context: CommandContext<State>): void;
  /** Emits at least one event; CommandNotApplicable for another model's command. */
  decide(context: CommandContext<State>, command: Command): void;
  /** With several partitions, the view of the first, or of the one that the state was scoped to. */
  view(state: State): ClusterView;
  /** A cheaper view without messages, timers, the throttle, or more of the clients than their scoreboard. History, invariants and metrics read none of those. */
  outline?(state: State): ClusterView;
  /** Only in a model whose runs can have several partitions. */
  readonly partitions?: {
    /** As in `orders-0`, by index. */
    namesOf(state: State): readonly string[];
    scopedTo(state: State, partition: PartitionIndex): State;
    /** A sentence about one partition, with its name. */
    named(name: string, sentence: string): string;
    sentenceOfGroup(group: EventGroup): string;
  };
  /** Throws an Error with the values when the state could only come from a bug. What it shares with `checked` can be skipped. */
  assertWellFormed(state: State, checked?: State): void;
  /** What an event says, in one sentence; `before` and `after` are the cluster around it. */
  readonly sentenceOf: (event: SimulationEvent, before: ClusterView, after: ClusterView) => string;
}

/** All that one command, message or timer did in a run with several partitions. */
export interface EventGroup {
  readonly events: readonly SimulationEvent[];
  /** The most important of them, and its own sentence. */
  readonly main: SimulationEvent;
  readonly sentence: string;
  /** Each by partition. */
  readonly names: readonly string[];
  readonly before: readonly ClusterView[];
  readonly after: readonly ClusterView[];
}

export function viewOfPartition<State>(
  model: Model<State>,
  state: State,
  partition: PartitionIndex,
): ClusterView {
  return model.view(model.partitions?.scopedTo(state, partition) ?? state);
}

/** Input that cannot be accepted: names the field and the reason, and loses nothing. */
export class InputError extends Error {
  constructor(
    readonly field: string,
    readonly reason: string,
  ) {
    super(`${field}: ${reason}`);
    this.name = 'InputError';
  }
}

/** A command that would make a run larger than a limit allows. The reason names the limit and says what to do. */
export class LimitError extends InputError {}
