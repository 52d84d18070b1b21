import { LIMITS } from '../limits';
import { detach } from '../text/detach';

/** The latest deletions that are kept of a partition. */
const PER_PARTITION = 20;

interface DeletedReplica {
  readonly folderId: number;
  readonly time: number;
}

/** When brokers deleted their logs of a partition. The line does not name the broker, and a reassignment causes it too. */
export class DeletedReplicas {
  private readonly byPartition = new Map<string, readonly DeletedReplica[]>();

  /** A broker gives each folder that it deletes a random id, which tells another replica from a copy of the line. */
  add(partition: string, folderId: number, time: number): void {
    const known = this.byPartition.get(partition);
    if (known === undefined) {
      if (this.byPartition.size < LIMITS.partitions)
        this.byPartition.set(detach(partition), [{ folderId, time }]);
      return;
    }
    // Copies can have different time zones, and the earlier time proves less.
    if (known.some((each) => each.folderId === folderId && each.time <= time)) return;
    const all = [...known.filter((each) => each.folderId !== folderId), { folderId, time }];
    this.byPartition.set(
      partition,
      all.sort((one, other) => one.time - other.time).slice(-PER_PARTITION),
    );
  }

  /** Ascending. */
  timesOf(partition: string): number[] {
    return this.byPartition.get(partition)?.map(({ time }) => time) ?? [];
  }

  get isEmpty(): boolean {
    return this.byPartition.size === 0;
  }
}
