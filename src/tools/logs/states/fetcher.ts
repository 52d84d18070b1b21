import { isToolRow, type PartitionEvidence, type PartitionFact } from '../evidence';
import { CLOCK_SKEW_MS } from '../history/bounds';
import type { Fetch } from '../store/fetchers';

type History = Pick<PartitionEvidence, 'states' | 'facts'>;

/**
 * Adds a contradiction if a follower's last fetch is from another broker than the last known leader, and is not older
 * than the lines that name that leader. It gives no state, because the follower's view may be stale.
 */
export function withFetcher(history: History, fetch: Fetch | undefined): History {
  const { states, facts } = history;
  const last = states.at(-1);
  if (fetch === undefined || last === undefined || facts.at(-1)?.kind === 'topicDeleted')
    return history;
  const { leader, line } = fetch;
  const proof = last.lines.at(-1);
  if (proof === undefined || (last.leader ?? leader) === leader) return history;
  // A follower goes on fetching from the old leader until the update reaches it.
  const marginMs = isToolRow(proof.form) ? 0 : CLOCK_SKEW_MS;
  if ((line.time ?? Infinity) <= (proof.time ?? -Infinity) + marginMs) return history;
  const fact: PartitionFact = {
    kind: 'contradiction',
    reason: 'fetchFromOtherLeader',
    observed: { leader, leaderEpoch: null, partitionEpoch: null, isr: null },
    time: line.time,
    lines: [line],
    lineCount: 1,
    afterState: states.length - 1,
  };
  return { states, facts: [...facts, fact] };
}
