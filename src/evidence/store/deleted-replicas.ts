import { LIMITS } from '../limits';
import { detach } from '../text/detach';

const TIMES_PER_PARTITION = 20;

/** When brokers deleted their logs of a partition. The line does not name the broker, and a reassignment causes it too. */
export class DeletedReplicas {
  private readonly times = new Map<string, number[]>();

  add(partition: string, time: number): void {
    const known = this.times.get(partition);
    if (known === undefined) {
      if (this.times.size < LIMITS.partitions) this.times.set(detach(partition), [time]);
    } else if (known.length < TIMES_PER_PARTITION) known.push(time);
  }

  /** The first of at least `count` deletions after `since`, or null. */
  firstOf(partition: string, count: number, since: number): number | null {
    const later = this.times.get(partition)?.filter((time) => time > since) ?? [];
    return later.length >= count ? Math.min(...later) : null;
  }

  get isEmpty(): boolean {
    return this.times.size === 0;
  }
}
