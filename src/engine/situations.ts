import type { SimulationEvent } from '../core/event';
import type { History } from '../core/history';
import type { PartitionIndex } from '../core/ids';
import type { Situation } from '../core/invariant';
import { viewOfPartition, type Model } from '../core/model';
import type { StepFrame } from '../core/step';
import type { ClusterView } from '../core/view';
import { runSlice, type Slice } from './slice';

/** What stands between two slices. Its view and history are those of the last frame. */
export interface Checkpoint<State> {
  readonly state: State;
  readonly view: ClusterView;
  readonly history: History;
  /** The messages and timers that have been handled so far. */
  readonly work: number;
  /** Null in a run with one partition. */
  readonly partitions: PartitionsAt<State> | null;
}

/**
 * Every partition at one frame. A frame is observed only by the partitions that its event concerns, so its cost does not
 * grow with their number.
 */
export interface PartitionsAt<State> {
  readonly state: State;
  /** Each as of the last frame that concerned it. */
  readonly situations: readonly Situation[];
}

/** An event with the situation around it: with several partitions, that of its own or else of the first. */
export interface ObservedFrame<State> {
  readonly event: SimulationEvent;
  readonly before: Situation;
  readonly after: Situation;
  readonly partitions?: {
    readonly before: PartitionsAt<State>;
    readonly after: PartitionsAt<State>;
    /** Whether the same command, message or timer made the frame before. */
    readonly hasSameCause: boolean;
  };
}

/** What stands before the opening. */
export function firstCheckpoint<State>(model: Model<State>, state: State): Checkpoint<State> {
  const start = (view: ClusterView): Situation => ({ view, history: model.history.start(view) });
  const names = model.partitions?.namesOf(state) ?? [];
  const situations = names.map((_, partition) => start(viewOfPartition(model, state, partition)));
  const partitions = names.length > 1 ? { state, situations } : null;
  return { state, ...start(model.view(state)), work: 0, partitions };
}

export function concerns(event: SimulationEvent, partition: PartitionIndex): boolean {
  return (event.partition ?? partition) === partition;
}

export function situationIn(at: PartitionsAt<unknown>, partition: PartitionIndex): Situation {
  const situation = at.situations[partition];
  if (situation === undefined) throw new RangeError(`there is no partition ${partition}`);
  return situation;
}

/** A partition with the clock, the timers and the messages of this very frame. */
export function currentSituation<State>(
  model: Model<State>,
  at: PartitionsAt<State>,
  partition: PartitionIndex,
): Situation {
  const { history } = situationIn(at, partition);
  return { view: viewOfPartition(model, at.state, partition), history };
}

/** Runs a slice, and gives each of its frames a view and a history. */
export function observeSlice<State>(
  model: Model<State>,
  from: Checkpoint<State>,
  slice: Slice<State>,
): { frames: readonly ObservedFrame<State>[]; end: Checkpoint<State>; endsStep: boolean } {
  const { frames: made, state, work, endsStep } = runSlice(model, from.state, slice);
  const frames =
    from.partitions === null
      ? observeOne(model, from, made, slice.from === 0)
      : observeSeveral(model, from.partitions, made);
  const last = frames.at(-1);
  const { view, history } = last?.after ?? from;
  const partitions = last?.partitions?.after ?? from.partitions;
  return { frames, end: { state, view, history, work: from.work + work, partitions }, endsStep };
}

function observeOne<State>(
  model: Model<State>,
  from: Checkpoint<State>,
  made: readonly StepFrame<State>[],
  beginsStep: boolean,
): readonly ObservedFrame<State>[] {
  let before: Situation = { view: from.view, history: from.history };
  // Inside a step, the state has moved on since the last view was taken.
  let viewed = beginsStep ? from.state : null;
  return made.map(({ event, state }) => {
    const after = observed(
      model,
      before,
      event,
      state === viewed ? before.view : model.view(state),
    );
    viewed = state;
    const frame = { event, before, after };
    before = after;
    return frame;
  });
}

function observeSeveral<State>(
  model: Model<State>,
  from: PartitionsAt<State>,
  made: readonly StepFrame<State>[],
): readonly ObservedFrame<State>[] {
  let after = from;
  return made.map(({ event, state, handled }, index) => {
    const before = after;
    const situations = before.situations.map((situation, partition) =>
      concerns(event, partition)
        ? observed(model, situation, event, viewOfPartition(model, state, partition))
        : situation,
    );
    after = { state, situations };
    const own = event.partition ?? 0;
    return {
      event,
      before: situationIn(before, own),
      after: situationIn(after, own),
      partitions: { before, after, hasSameCause: made[index - 1]?.handled === handled },
    };
  });
}

function observed<State>(
  model: Model<State>,
  before: Situation,
  event: SimulationEvent,
  view: ClusterView,
): Situation {
  return { view, history: model.history.observe(before.history, before.view, event, view) };
}
