import type { PartitionEvidence, PartitionFact } from '../evidence';

type Fact = Extract<PartitionFact, { kind: 'truncation' }>;

/** Records that one replica removed from its log. */
export interface Truncation {
  readonly fact: Fact;
  readonly broker: number | null;
  /** The log had reached at least this offset. */
  readonly endOffset: number;
  readonly isBelowHighWatermark: boolean;
}

/** A truncation takes up to three lines, of which one names the broker and another proves that records were removed. */
export function truncationsIn({ facts, states }: PartitionEvidence): Truncation[] {
  const all = facts.filter((fact) => fact.kind === 'truncation');
  if (all.length === 0) return [];
  return all.flatMap((fact, index) => {
    const { outcome, offset, highWatermark, afterState } = fact;
    if (outcome !== 'removed' && outcome !== 'belowHighWatermark') return [];
    const file = fact.lines[0]?.file;
    const named = all
      .slice(Math.max(0, index - NEARBY), index + NEARBY)
      .find(
        (each) => each.offset === offset && each.broker !== null && each.lines[0]?.file === file,
      );
    const broker = fact.broker ?? named?.broker ?? null;
    const begunAt = states[afterState]?.offsets.find((each) => each.broker === broker)?.endOffset;
    const isBelowHighWatermark = outcome === 'belowHighWatermark';
    const ends = [fact.endOffset, begunAt, isBelowHighWatermark ? highWatermark : null];
    const endOffset = Math.max(offset + 1, ...ends.map((end) => end ?? 0));
    return { fact, broker, endOffset, isBelowHighWatermark };
  });
}

/** The lines of other replicas can come between those of one truncation. */
const NEARBY = 6;

/** How many different offsets they removed at least. */
export function offsetsRemovedBy(truncations: readonly Truncation[]): number {
  let [count, reached] = [0, 0];
  for (const { fact, endOffset } of truncations.toSorted((a, b) => a.fact.offset - b.fact.offset)) {
    count += Math.max(0, endOffset - Math.max(fact.offset, reached));
    reached = Math.max(reached, endOffset);
  }
  return count;
}
