import type { Cluster, Zones } from '../../cluster/cluster';
import type { Brokers } from '../../evidence';

export type ClusterTab = 'story' | 'brokers' | 'plan' | 'partitions';

/** What the user has chosen in the views of a real cluster. */
export class ClusterChoices {
  tab = $state<ClusterTab>('story');
  showsAllEpisodes = $state(false);
  /** The brokers of the what-if, ascending. */
  stopped = $state.raw<Brokers>([]);
  /** The zones that the user has assigned, which override those of the input. */
  assigned = $state.raw<Zones>(new Map());
  readonly zones: Zones = $derived.by(() => new Map([...this.cluster.zones, ...this.assigned]));

  /** The choices of `before` survive more input. */
  constructor(
    private readonly cluster: Cluster,
    before?: ClusterChoices,
  ) {
    if (before === undefined) return;
    this.tab = before.tab;
    this.stopped = before.stopped.filter((broker) => cluster.brokers.includes(broker));
    this.assigned = before.assigned;
  }

  isStopped(brokers: Brokers): boolean {
    return brokers.every((broker) => this.stopped.includes(broker));
  }

  /** Adds the brokers to the what-if, or takes them out if all are in it. */
  toggle(brokers: Brokers): void {
    const stops = !this.isStopped(brokers);
    this.stopped = this.cluster.brokers.filter((broker) =>
      brokers.includes(broker) ? stops : this.stopped.includes(broker),
    );
  }

  assign(zone: string, brokers: Brokers): void {
    this.assigned = new Map([...this.assigned, ...brokers.map((id) => [id, zone] as const)]);
  }
}
