import type { SimulationEvent } from '#core/event';
import type { History } from '#core/history';
import type { PartitionIndex } from '#core/ids';
import type { Situation } from '#core/invariant';
import { viewOfPartition, type Model } from '#core/model';
import type { ClusterView } from '#core/view';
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
  /** Each as of the last frame that concerned it. Its view can be an outline: {@link currentSituation} has the whole one. */
  readonly situations: readonly Situation[];
}

/** An event with the situation around it: with several partitions, that of its own or else of the first. */
export interface ObservedFrame<State> {
  readonly event: SimulationEvent;
  readonly state: State;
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

/** Which of `count` partitions an event concerns. `end` is exclusive. */
export function concernedBy(
  { partition }: SimulationEvent,
  count: number,
): { first: PartitionIndex; end: number } {
  return { first: partition ?? 0, end: partition === undefined ? count : partition + 1 };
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

interface Observer<State> {
  readonly onFrame?: (frame: ObservedFrame<State>) => void;
  /** The frames are dropped after `onFrame`, so the model's outline is view enough for all but the last. */
  readonly isRecording?: boolean;
}

/** Runs a slice, and gives each of its frames a view and a history. */
export function observeSlice<State>(
  model: Model<State>,
  from: Checkpoint<State>,
  slice: Slice<State>,
  { onFrame, isRecording = false }: Observer<State>,
): { end: Checkpoint<State>; endsCommand: boolean } {
  const { frames: made, state, work, endsCommand } = runSlice(model, from.state, slice);
  let { partitions } = from;
  let last: Situation = { view: from.view, history: from.history };
  // Inside a command, the state has moved on since the last view was taken.
  let viewed = slice.from === 0 ? from.state : null;
  made.forEach(({ event, state, handled }, index) => {
    const isOutlined = isRecording && model.outline !== undefined && index < made.length - 1;
    const viewOf = (of: State) => (isOutlined ? model.outline?.(of) : undefined) ?? model.view(of);
    if (partitions === null) {
      const before = last;
      last = observed(model, before, event, state === viewed ? before.view : viewOf(state));
      viewed = isOutlined ? null : state;
      onFrame?.({ event, state, before, after: last });
      return;
    }
    const before = partitions;
    const situations = before.situations.slice();
    const { first: own, end } = concernedBy(event, situations.length);
    for (let each = own; each < end; each += 1) {
      const view = viewOf(model.partitions?.scopedTo(state, each) ?? state);
      situations[each] = observed(model, situationIn(before, each), event, view);
    }
    partitions = { state, situations };
    last = situationIn(partitions, own);
    onFrame?.({
      event,
      state,
      before: situationIn(before, own),
      after: last,
      partitions: { before, after: partitions, hasSameCause: made[index - 1]?.handled === handled },
    });
  });
  const { view, history } = last;
  return { end: { state, view, history, work: from.work + work, partitions }, endsCommand };
}

function observed<State>(
  model: Model<State>,
  before: Situation,
  event: SimulationEvent,
  view: ClusterView,
): Situation {
  return { view, history: model.history.observe(before.history, before.view, event, view) };
}
