import type { PartitionFact, PartitionState } from '../evidence';
import { sameBrokers } from '../explain/partition';

export type Proposal = Extract<PartitionFact, { kind: 'proposal' }>;

/** Time zones differ by multiples of this. */
const ZONE_STEP_MS = 15 * 60_000;

/** Among the facts just before a state, the leader's proposal of exactly its ISR. */
export function proposalFor(
  { leader, isr }: PartitionState,
  facts: readonly PartitionFact[],
): Proposal | null {
  const isFulfilled = (fact: PartitionFact): fact is Proposal =>
    fact.kind === 'proposal' &&
    fact.answer !== 'rejected' &&
    fact.broker === leader &&
    sameBrokers(fact.to, isr);
  return facts.findLast(isFulfilled) ?? null;
}

/** How long the follower had not been caught up. That time is in UTC, and the line's own in any zone. */
export function lagMsOf(proposal: Proposal | null): number | null {
  const caughtUpAt = proposal?.outOfSync[0]?.lastCaughtUpTime ?? null;
  if (caughtUpAt === null || typeof proposal?.time !== 'number') return null;
  return (((proposal.time - caughtUpAt) % ZONE_STEP_MS) + ZONE_STEP_MS) % ZONE_STEP_MS;
}
