import type { SourceLine } from '../evidence';
import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** A follower's line that names the broker from which it fetches a partition. */
export interface Fetch {
  readonly leader: number;
  readonly line: SourceLine;
}

/** The latest such line of each partition. One without a time may be the latest of all. */
export class Fetchers {
  private readonly latest = new Map<string, Fetch>();

  add(partition: string, fetch: Fetch): void {
    const known = this.latest.get(partition);
    if (known === undefined) {
      if (this.latest.size < LIMITS.partitions) this.latest.set(detach(partition), fetch);
    } else if ((known.line.time ?? Infinity) <= (fetch.line.time ?? Infinity))
      this.latest.set(partition, fetch);
  }

  of({ topic, partition }: { topic: string; partition: number }): Fetch | undefined {
    return this.latest.size === 0 ? undefined : this.latest.get(`${topic}-${partition}`);
  }
}
