import type { ProduceRequests } from './produce-requests';
import type { Scoreboard } from './scoreboard';
import type { ClusterView } from './view';

const NO_PRODUCERS: Scoreboard = {
  acknowledged: 0,
  failed: 0,
  lost: 0,
  duplicated: 0,
  reordered: 0,
  withoutWritesMs: 0,
  outages: 0,
  outageSinceMs: null,
};

/**
 * The scoreboard that the page shows: that of the producers, with the records of hand-made produce requests added to
 * `acknowledged`, `failed` and `lost`. A hand-made request with acks=0 has no outcome, and does not count. Null for a
 * run on a network without simulated clients. In a model without a network, every request is made by hand.
 */
export function scoreboardOf(
  { clients, capabilities }: Pick<ClusterView, 'clients' | 'capabilities'>,
  { recordCounts }: Pick<ProduceRequests, 'recordCounts'>,
): Scoreboard | null {
  if (clients === undefined && capabilities.network) return null;
  const ofProducers = clients?.scoreboard ?? NO_PRODUCERS;
  const { acknowledged, lost, refused, fenced, unknown } = recordCounts;
  if (acknowledged + lost + refused + fenced + unknown === 0) return ofProducers;
  return {
    ...ofProducers,
    acknowledged: ofProducers.acknowledged + acknowledged + lost,
    failed: ofProducers.failed + refused + fenced + unknown,
    lost: ofProducers.lost + lost,
  };
}
