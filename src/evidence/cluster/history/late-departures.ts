import type { PartitionId } from '../../explain/partition';
import type { Change } from './changes';

interface Held {
  readonly id: PartitionId;
  readonly position: number;
  readonly change: Change;
}

/**
 * A partition that goes offline is logged as such only when one of its brokers is back. Without a line about the outage, the
 * time at which its leader left other ISRs dates it.
 */
export class LateDepartures {
  private readonly held: Held[] = [];
  /** By broker, one time for each second in which it left an ISR. */
  private readonly times = new Map<number, Map<number, number>>();

  /** Returns whether the change is held until `finish`. */
  add({ topic, partition }: PartitionId, position: number, change: Change): boolean {
    const { cause, broker, time, isFromOutput, lastLedAt } = change;
    if (cause !== 'departure' || time === null || isFromOutput) return false;
    if (lastLedAt !== null) {
      this.held.push({ id: { topic, partition }, position, change });
      return true;
    }
    const times = this.times.get(broker) ?? new Map<number, number>();
    this.times.set(broker, times.set(Math.floor(time / 1000), time));
    return false;
  }

  /** `leftAt` is null if no other partition shows when the leader left. */
  finish(): (Held & { readonly leftAt: number | null })[] {
    return this.held.map((held) => {
      const { broker, time, lastLedAt } = held.change;
      let leftAt: number | null = null;
      for (const other of this.times.get(broker)?.values() ?? [])
        if (other > (leftAt ?? lastLedAt ?? 0) && other <= (time ?? 0)) leftAt = other;
      return { ...held, leftAt };
    });
  }
}
