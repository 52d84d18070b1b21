import {
  NO_LEADER,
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
    const isNextEpoch = before.leaderEpoch !== null && state.leaderEpoch === before.leaderEpoch + 1;
    if (state.leader !== NO_LEADER || !isNextEpoch) return state;
    const fencing = cluster.brokerEvents.find(
      ({ kind, broker, time }) =>
        kind === 'fenced' &&
        broker === before.leader &&
        time !== null &&
        time >= (before.time ?? Infinity) &&
        time <= (state.time ?? -Infinity),
    );
    return fencing === undefined ? state : { ...withLinesOf(state, fencing), time: fencing.time };
  });
  return { ...partition, states };
}
