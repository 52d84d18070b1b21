/** Plain facts about a partition and its states. No texts. */
import {
  isToolRow,
  NO_BROKERS,
  NO_LEADER,
  type Brokers,
  type PartitionEvidence,
  type PartitionState,
  type SourceLine,
} from '../evidence';

export type PartitionId = Pick<PartitionEvidence, 'topic' | 'partition'>;

export function partitionName({ topic, partition }: PartitionId): string {
  return `${topic}-${partition}`;
}

/** The brokers of `list` that are not in `other`; none if either is unknown. */
export function without(list: Brokers | null, other: Brokers | null): Brokers {
  // Every change of a partition asks this several times, and mostly nothing has to be copied.
  if (list === null || other === null || list === other) return NO_BROKERS;
  let kept: number[] | null = null;
  for (const broker of list) {
    if (has(other, broker)) continue;
    if (kept === null) kept = [broker];
    else kept.push(broker);
  }
  return kept === null ? NO_BROKERS : kept.length === list.length ? list : kept;
}

/** For so short a list, a loop is faster than `includes`. */
function has(list: Brokers, broker: number): boolean {
  for (const each of list) if (each === broker) return true;
  return false;
}

export function ascending(brokers: Iterable<number>): Brokers {
  return [...new Set(brokers)].sort((one, other) => one - other);
}

export function sameBrokers(one: Brokers | null, other: Brokers | null): boolean {
  return one !== null && one.length === other?.length && without(one, other).length === 0;
}

/** Every broker that the evidence ties to the partition, ascending. */
export function brokersOf({ replicas, states, facts }: PartitionEvidence): Brokers {
  const brokers = new Set(replicas);
  const add = (list: readonly (number | null)[] | null): void => {
    for (const broker of list ?? []) if (broker !== null && broker >= 0) brokers.add(broker);
  };
  for (const state of states) {
    for (const list of [[state.leader], state.isr, state.replicas, state.elr]) add(list);
    add(state.offsets.map(({ broker }) => broker));
  }
  for (const fact of facts) {
    if ('broker' in fact) add([fact.broker]);
    if (fact.kind === 'proposal') add([...fact.from, ...fact.to]);
    if (fact.kind === 'truncation') add([fact.leader]);
    if (fact.kind === 'stale') add([fact.observed.leader]);
  }
  return ascending(brokers);
}

/** The states of one incarnation, split where their order is unknown. */
export function orderedRuns({ states }: PartitionEvidence): readonly (readonly PartitionState[])[] {
  if (states.length > 0 && states.every(({ orderUnknown }) => !orderUnknown)) return [states];
  const starts = [...states.keys()].filter((index) => index === 0 || states[index]?.orderUnknown);
  return starts.map((start, index) => states.slice(start, starts[index + 1]));
}

/** The replicas that should be in the ISR and are not. Observers, and replicas that are still being added, need not be. */
export function missingFromIsr(state: PartitionState): Brokers {
  if (state.replicas === null) return NO_BROKERS;
  const excused = [...(state.observers ?? []), ...(state.addingReplicas ?? [])];
  return without(without(state.replicas, state.isr), excused);
}

/** The minimum ISR when a state began. */
export function minIsrOf(
  state: PartitionState | undefined,
  { minIsr }: PartitionEvidence,
): PartitionEvidence['minIsr'] {
  return state?.predatesMinIsr === true ? null : minIsr;
}

/** Whether the ISR may have lacked a replica under a minimum that has been replaced since. */
export function hadOtherMinIsr({ states, replicas }: PartitionEvidence): boolean {
  const mayBeShort = (state: PartitionState): boolean =>
    (state.isr?.length ?? 0) < ((state.replicas ?? replicas)?.length ?? Infinity);
  return states.some((state) => state.predatesMinIsr === true && mayBeShort(state));
}

/** Whether a partition with a leader rejects acks=all writes. Null is unknown. */
export function isBelowMinIsr(state: PartitionState, partition: PartitionEvidence): boolean | null {
  if (state.leader === NO_LEADER) return null;
  if (state.underMinIsr !== null) return state.underMinIsr;
  const minIsr = minIsrOf(state, partition);
  if (state.isr === null || minIsr === null) return null;
  if (state.isr.length >= minIsr.value) return false;
  if (state.isr.length < ((state.replicas ?? partition.replicas)?.length ?? Infinity)) return true;
  // The ISR is whole, and the minimum exceeds the replicas. Only a Kafka that caps the minimum prints an ELR.
  const isCapped = state.elr === null ? partition.capsMinIsr : true;
  return isCapped === null ? null : !isCapped;
}

/** Whether the minimum exceeds the replicas, and the input does not show whether Kafka then rejects every acks=all write. */
export function mayRejectEveryWrite(state: PartitionState, partition: PartitionEvidence): boolean {
  if (state.leader === NO_LEADER || state.isr === null) return false;
  return minIsrOf(state, partition) !== null && isBelowMinIsr(state, partition) === null;
}

/** Whether the line was printed by a tool that asks the cluster, rather than logged when something changed. */
export function isSnapshotLine({ form }: SourceLine): boolean {
  return isToolRow(form);
}

/** Whether an output is the first to show the state, which may then have begun long before. */
export function isFromOutput({ lines }: PartitionState): boolean {
  // An undated output comes first in a history, whenever it was taken.
  const first =
    lines[0]?.time === null ? (lines.find(({ time }) => time !== null) ?? lines[0]) : lines[0];
  return first !== undefined && isSnapshotLine(first);
}

/** Whether `after` is proven to be the very next state, with no change in between. */
export function isNextState(
  before: PartitionState,
  after: PartitionState,
  partition: PartitionEvidence,
): boolean {
  if (partition.fromMetadataDump) return true;
  return before.partitionEpoch !== null && after.partitionEpoch === before.partitionEpoch + 1;
}

/** Once a broker has marked an ISR `(under-min-isr)`, its version is known to do so, and an unmarked one is large enough. */
export function statesWithMinIsrMarks(partition: PartitionEvidence): readonly PartitionState[] {
  const needsMark = (state: PartitionState): boolean =>
    minIsrOf(state, partition) === null && state.lines.some(({ form }) => form === 'isrUpdated');
  const marked = partition.states.filter((state) => state.underMinIsr === true && needsMark(state));
  if (marked.length === 0) return partition.states;
  const largest = marked.reduce((size, { isr }) => Math.max(size, isr?.length ?? 0), 0);
  return partition.states.map((state) =>
    needsMark(state) && (state.isr?.length ?? 0) > largest
      ? { ...state, underMinIsr: false }
      : state,
  );
}
