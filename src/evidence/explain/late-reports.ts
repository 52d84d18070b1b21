import {
  NO_LEADER,
  type BrokerEvent,
  type ClusterEvidence,
  type PartitionEvidence,
  type PartitionState,
} from '../evidence';
import { groupBy } from '../../core/group-by';
import { proposalFor, withLinesOf } from './sequence';

/**
 * A state has the time of its first line, which a broker can write much later. This moves a state back to the line that
 * caused it: the fencing of the leader that left none, or the proposal whose commit was not logged.
 */
export function withCausesDated(
  partition: PartitionEvidence,
  cluster: ClusterEvidence,
): PartitionEvidence {
  if (partition.fromMetadataDump) return partition;
  const factsAfter = groupBy(partition.facts, ({ afterState }) => afterState);
  const states = partition.states.map((state, index, all): PartitionState => {
    const before = all[index - 1];
    if (before === undefined || state.timeInherited) return state;
    const proposal = proposalFor(state, factsAfter.get(index - 1) ?? []);
    if (proposal?.answer === 'unanswered') return { ...state, time: proposal.time ?? state.time };
    const fencing = state.leader === NO_LEADER ? lastFencing(before, state, cluster) : undefined;
    return fencing === undefined ? state : { ...withLinesOf(state, fencing), time: fencing.time };
  });
  // A gap has the time of the state after it.
  const facts = partition.facts.map((fact) => {
    const next = fact.kind === 'gap' ? states[fact.afterState + 1] : undefined;
    return next === partition.states[fact.afterState + 1] || next === undefined
      ? fact
      : { ...fact, time: next.time };
  });
  return { ...partition, states, facts };
}

/** The fencing that left no leader. If a whole ISR fails, the controller can elect each member before it fences it. */
function lastFencing(
  before: PartitionState,
  leaderless: PartitionState,
  { brokerEvents }: ClusterEvidence,
): BrokerEvent | undefined {
  const epochs = (leaderless.leaderEpoch ?? NaN) - (before.leaderEpoch ?? NaN);
  const members = epochs === 1 ? [before.leader] : (before.isr ?? []);
  if (!(epochs >= 1 && epochs <= members.length)) return undefined;
  const fenced = new Set<number>();
  for (const event of brokerEvents) {
    const { kind, broker, time } = event;
    if (time === null || time < (before.time ?? Infinity) || !members.includes(broker)) continue;
    if (time > (leaderless.time ?? -Infinity)) break;
    if (kind === 'unfenced') fenced.delete(broker);
    else if (kind === 'fenced' && fenced.add(broker).size === members.length) return event;
  }
  return undefined;
}

/** Whether only a follower tells that there is no leader. It may have been down when that began. */
export function mayHaveBegunEarlier({ leader, lines }: PartitionState): boolean {
  return leader === NO_LEADER && lines[0]?.form === 'followerStarts';
}
