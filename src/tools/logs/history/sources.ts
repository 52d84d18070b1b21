import type { ClusterEvidence } from '../evidence';
import { Outages } from './outages';
import { controllerLogIn } from './outside-isr';

/** What the histories of all partitions share. */
export interface Sources {
  readonly outages: Outages;
  readonly hasOutputs: boolean;
  /** A KRaft leader's server.log lacks some of its changes. */
  readonly hasAllChanges: boolean;
  /** A metadata dump would show every fencing, so a shrink without one is the leader's. */
  readonly hasBrokerRecords: boolean;
  /** Whether the input has a KRaft controller's log of that time, which would mark an unclean election. */
  readonly hasControllerLogAt: (time: number | null) => boolean;
}

export type ClusterFacts = Pick<ClusterEvidence, 'brokerEvents' | 'symptoms' | 'families' | 'mode'>;

const known = new WeakMap<ClusterFacts, Sources>();

export function sourcesOf(cluster: ClusterFacts): Sources {
  const { brokerEvents, families } = cluster;
  const sources = known.get(cluster) ?? {
    outages: new Outages(cluster),
    hasOutputs: families.includes('describe') || families.includes('kcat'),
    hasAllChanges: families.includes('stateChangeLog') || cluster.mode === 'zookeeper',
    hasBrokerRecords: brokerEvents.some(({ lines }) =>
      lines.some(({ form }) => form === 'brokerRecord'),
    ),
    hasControllerLogAt: controllerLogIn(brokerEvents),
  };
  known.set(cluster, sources);
  return sources;
}
