import { Cluster } from '../cluster/cluster';
import type { ClusterHistory } from '../cluster/history/episode';
import type { ClusterEvidence } from '../evidence';
import type { PartitionId } from '../explain/partition';
import { ClusterChoices } from './cluster/choices.svelte';
import type { PartitionStore } from './reading/partition-store';
import type { ReadResult } from './reading/read';

/** What was read, and where the user is in it. It outlives the page, so that Back returns from a lesson to the same event. */
export class Incident {
  readonly evidence: ClusterEvidence;
  readonly cluster: Cluster;
  readonly history: ClusterHistory;
  readonly choices: ClusterChoices;
  readonly partitions: PartitionStore;
  /** The user has dismissed the doubt about unrecognized lines. More input raises it again. */
  ignoresUnknown = $state(false);
  query = $state('');
  /** How many pages of the list are shown. */
  pages = $state(1);
  /** Where each partition opens, by its position in `partitions`: at the event that was shown last, or at a state or a time after it. */
  readonly positions = new Map<
    number,
    { event: number } | { state: number; time?: number | undefined }
  >();
  /** The positions, by topic and number. */
  private readonly byId = new Map<string, Map<number, number>>();

  /**
   * `id` is the part of the URL after `#/logs/`. It never names a topic, because browsers keep URLs. `before` was read
   * from a part of the same input.
   */
  constructor(
    { evidence, survey, partitions }: ReadResult,
    readonly origin: 'own' | 'example' | 'shared',
    readonly id: string,
    before: Incident | null = null,
  ) {
    this.evidence = evidence;
    this.ignoresUnknown = before?.evidence.files === evidence.files && before.ignoresUnknown;
    this.cluster = $derived(
      new Cluster(survey.layout, evidence, { ignoresUnknown: this.ignoresUnknown }),
    );
    this.history = survey.history;
    this.choices = new ClusterChoices(this.cluster, before?.choices);
    this.partitions = partitions;
    for (const [position, { topic, partition }] of partitions.ids.entries())
      this.byId.set(
        topic,
        (this.byId.get(topic) ?? new Map<number, number>()).set(partition, position),
      );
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

  positionOf({ topic, partition }: PartitionId): number {
    return this.byId.get(topic)?.get(partition) ?? -1;
  }
}
