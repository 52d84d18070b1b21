/** Harm whose beginning no line of its partition explains. Only its brokers and its time can connect it with an episode. */
import type { Brokers, PartitionEvidence } from '../../evidence';
import { partitionName } from '../../explain/partition';
import { exactly, type Bounds } from '../../history/bounds';
import { isOffline, type Change, type Condition } from '../../history/change';
import { decisiveDepartures } from '../../history/last-in-sync';
import type { Truncation } from '../../history/truncations';

/** The limit for blocking harms, and for lesser ones. Leaving some out can hide a cause, but never names a wrong one. */
const KEPT_MAX = 1000;

/** Null is unknown. */
export interface UnexplainedHarm {
  /** The first of the partitions that have these brokers, and suffer it within the same minute. */
  readonly partition: string | null;
  readonly blocksWrites: boolean;
  readonly began: Bounds | null;
  readonly isr: Brokers | null;
  readonly replicas: Brokers | null;
}

export class UnexplainedHarms {
  private readonly blocking = new Map<string, UnexplainedHarm>();
  private readonly lesser = new Map<string, UnexplainedHarm>();

  add(
    partition: PartitionEvidence,
    changes: readonly Change[],
    truncations: readonly Truncation[],
  ): void {
    for (const change of changes) {
      const { before, after } = change;
      if (isBlocked(after) && !isBlocked(before) && decisiveDepartures(change).length === 0)
        this.keep(partition, true, beginningOf(change), after.isr);
      else if (change === changes[0] && before.isUnderReplicated)
        this.keep(partition, false, beginningOf(change), before.isr);
    }
    // An old version's rejection gives only the size of the ISR, and so no state.
    const rejection = partition.facts.find(({ kind }) => kind === 'notEnoughReplicas');
    if (rejection !== undefined && !changes.some(({ after }) => after.isBelowMinIsr))
      this.keep(partition, true, boundsOf(rejection.time), null);
    for (const { fact } of truncations) this.keep(partition, false, boundsOf(fact.time), null);
  }

  finish(): UnexplainedHarm[] {
    return [...this.blocking.values(), ...this.lesser.values()];
  }

  private keep(
    partition: PartitionEvidence,
    blocksWrites: boolean,
    began: Bounds | null,
    isr: Brokers | null,
  ): void {
    const kept = blocksWrites ? this.blocking : this.lesser;
    if (kept.size >= KEPT_MAX) return;
    const { replicas } = partition;
    const key = [isr, replicas, began && Math.floor(began.latest / 60_000)].join(' ');
    if (!kept.has(key))
      kept.set(key, { partition: partitionName(partition), blocksWrites, began, isr, replicas });
  }
}

function isBlocked(condition: Condition): boolean {
  return condition.isBelowMinIsr || isOffline(condition);
}

/** An output can be taken long after the harm began, but a broker logs it as it happens. */
function beginningOf({ time, source }: Change): Bounds | null {
  return source === 'output' ? time : boundsOf(time?.latest ?? null);
}

export function boundsOf(time: number | null): Bounds | null {
  return time === null ? null : exactly(time);
}
