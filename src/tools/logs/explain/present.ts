/** What holds for a partition now. Nothing proves whether the last tool output or the last logged state is newer. */
import {
  NO_LEADER,
  type PartitionEvidence,
  type PartitionState,
  type ToolOutput,
} from '../evidence';
import {
  isBelowMinIsr,
  isSnapshotLine,
  mayRejectEveryWrite,
  missingFromIsr,
  sameBrokers,
} from './partition';
import { lastAssignment } from './reassignments';

export type Health = 'noLeader' | 'belowMinIsr' | 'underReplicated' | 'healthy' | 'unknown';

export const SEVERITY: Readonly<Record<Health, number>> = {
  noLeader: 40,
  belowMinIsr: 20,
  underReplicated: 5,
  unknown: 0,
  healthy: 0,
};

export interface Present {
  /** What the last describe or kcat output shows. */
  readonly output: PartitionState | null;
  /** What other outputs show that may be newer. */
  readonly rivals: readonly PartitionState[];
  /** The end of the partition's history. */
  readonly last: PartitionState | null;
  /** The worst of them. Null without a state, and for a deleted topic. */
  readonly worst: PartitionState | null;
  /** Whether the history ends with a deletion, a leader or an ISR that none of the outputs shows. */
  readonly isDisputed: boolean;
}

export function presentOf(partition: PartitionEvidence): Present {
  const { lastOutput, states } = partition;
  const end = lastStateOf(partition);
  const base = end ?? underLatestMinIsr(states.at(-1));
  if (lastOutput === null || base === undefined) {
    return { output: null, rivals: [], last: end, worst: end, isDisputed: false };
  }
  // Spreading the row would add fields, which makes this many times slower.
  const stateOf = (row: ToolOutput): PartitionState => ({
    ...base,
    leader: row.leader,
    isr: row.isr,
    replicas: row.replicas,
    elr: row.elr,
    lastKnownElr: row.lastKnownElr,
    addingReplicas: row.addingReplicas,
    offlineReplicas: row.offlineReplicas,
    observers: row.observers,
    underMinIsr: null,
    believed: false,
  });
  const output = stateOf(lastOutput);
  const rivals = partition.rivalOutputs.map(stateOf);
  if (end === null) return { output, rivals, last: null, worst: null, isDisputed: true };
  const isFromOutput =
    lastOutput.source !== null &&
    end.lineCount === end.lines.length &&
    end.lines.every(isSnapshotLine);
  // No log line marks an observer.
  const last = isFromOutput ? output : { ...end, observers: end.observers ?? output.observers };
  const isDisputed = [output, ...rivals].every(
    ({ leader, isr }) =>
      (last.leader !== null && last.leader !== leader) ||
      (last.isr !== null && !sameBrokers(last.isr, isr)),
  );
  const worst = [...rivals, last].reduce((one, other) => {
    const worseBy =
      SEVERITY[healthOf(other, partition)] - SEVERITY[healthOf(one, partition)] ||
      (one.isr?.length ?? 0) - (other.isr?.length ?? Infinity);
    return worseBy > 0 ? other : one;
  }, output);
  return { output, rivals, last, worst, isDisputed };
}

/** The last state, with the replicas and the other details that changed after it began. */
function lastStateOf(partition: PartitionEvidence): PartitionState | null {
  const { states, facts } = partition;
  const last = underLatestMinIsr(states.at(-1));
  if (last === undefined) return null;
  const { replicas, addingReplicas } = lastAssignment(partition);
  let state = { ...last, replicas: replicas ?? last.replicas, addingReplicas };
  for (const fact of facts) {
    if (fact.afterState !== states.length - 1) continue;
    if (fact.kind === 'topicDeleted') return null;
    if (fact.kind !== 'detailsChanged') continue;
    state = {
      ...state,
      elr: fact.elr ?? state.elr,
      lastKnownElr: fact.lastKnownElr ?? state.lastKnownElr,
      addingReplicas: fact.addingReplicas ?? state.addingReplicas,
      removingReplicas: fact.removingReplicas ?? state.removingReplicas,
      offlineReplicas: fact.offlineReplicas ?? state.offlineReplicas,
    };
  }
  return state;
}

/** A line's mark of too small an ISR may be from before the minimum changed. */
function underLatestMinIsr(state: PartitionState | undefined): PartitionState | undefined {
  return state?.predatesMinIsr === true
    ? { ...state, predatesMinIsr: undefined, underMinIsr: null }
    : state;
}

function mayBeOutdated({ lateOutages, hasLateTrouble }: PartitionEvidence): boolean {
  return hasLateTrouble || lateOutages.length > 0;
}

/** Whether Kafka cannot have committed the state, so that its line is damaged or stale. */
export function isImpossible({ leader, isr, replicas }: PartitionState): boolean {
  if (isr === null) return false;
  if (leader !== null && leader !== NO_LEADER && !isr.includes(leader)) return true;
  return isr.some(
    (broker, index) =>
      (index > 0 && broker === isr[index - 1]) || replicas?.includes(broker) === false,
  );
}

export function healthOf(state: PartitionState | null, partition: PartitionEvidence): Health {
  if (state === null) return 'unknown';
  if (state.leader === NO_LEADER) return 'noLeader';
  if (isBelowMinIsr(state, partition) === true) return 'belowMinIsr';
  if (missingFromIsr(state).length > 0) return 'underReplicated';
  if (mayBeOutdated(partition) || isImpossible(state) || mayRejectEveryWrite(state, partition))
    return 'unknown';
  return state.leader === null || state.isr === null || state.replicas === null
    ? 'unknown'
    : 'healthy';
}
