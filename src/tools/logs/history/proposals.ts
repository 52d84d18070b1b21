import type { PartitionFact, PartitionState } from '../evidence';
import { sameBrokers } from '../explain/partition';

export type Proposal = Extract<PartitionFact, { kind: 'proposal' }>;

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
