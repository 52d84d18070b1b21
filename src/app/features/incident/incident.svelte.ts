import type { Evidence } from '../../../evidence/evidence';
import { rankPartitions, type PartitionOverview } from '../../../evidence/explain/overview';

/** What was read, and where the user is in it. It outlives the page, so that Back returns from a lesson to the same event. */
export class Incident {
  readonly overviews: readonly PartitionOverview[];
  query = $state('');
  /** How many pages of the list are shown. */
  pages = $state(1);
  /** The event that was shown last, by the partition's position in `overviews`. */
  readonly positions = new Map<number, number>();

  /** `id` is the part of the URL after `#/logs/`. It never names a topic, because browsers keep URLs. */
  constructor(
    readonly evidence: Evidence,
    readonly origin: 'own' | 'example' | 'shared',
    readonly id: string,
  ) {
    this.overviews = rankPartitions(evidence);
  }

  search(query: string): void {
    this.query = query;
    this.pages = 1;
  }

  readonly showMore = (): void => {
    this.pages += 1;
  };

  get hash(): string {
    return this.origin === 'own' ? '#/logs' : `#/logs/${this.id}`;
  }

  partitionHash(index: number): string {
    return `#/logs/${this.id}/${index}`;
  }
}
