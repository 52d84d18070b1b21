import type { ProduceRequests } from './produce-requests';
import type { Scoreboard } from './scoreboard';
import type { ClusterView } from './view';

/**
 * The scoreboard that the page shows: that of the producers, with the records of hand-made produce requests added to
 * `acknowledged`, `failed` and `lost`. A hand-made request with acks=0 has no outcome, and does not count. Null for a
 * run without simulated clients.
 */
export function scoreboardOf(
  { clients }: Pick<ClusterView, 'clients'>,
  { recordCounts }: Pick<ProduceRequests, 'recordCounts'>,
): Scoreboard | null {
  if (clients === undefined) return null;
  const ofProducers = clients.scoreboard;
  const { acknowledged, lost, refused, fenced, unknown } = recordCounts;
  return {
    ...ofProducers,
    acknowledged: ofProducers.acknowledged + acknowledged + lost,
    failed: ofProducers.failed + refused + fenced + unknown,
    lost: ofProducers.lost + lost,
  };
}
