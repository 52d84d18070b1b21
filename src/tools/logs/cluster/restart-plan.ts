/**
 * Which brokers can be restarted together, and which not at all (MP-17).
 *
 * A broker is in the plan if `whatIf` says that it is safe to stop. There is one exception, as in Strimzi's operator: a
 * partition with no more replicas than its minimum cannot survive any restart, so its objection is only a warning. If it
 * has one replica left in sync, its missing brokers are restarted first, in other batches.
 *
 * While a reassignment runs, a batch must also fit the smallest ISR that it can end with. If that can spare nobody, it is a warning.
 */
import { NO_LEADER, type Brokers } from '../evidence';
import { fewBatches, type Group } from './batches';
import { brokersByZone, type Cluster, type Zones } from './cluster';
import type { LayoutPartition } from './layout';
import type { Reassignment } from './reassignment';
import { answerOf, isUnprotected, whatIf, type WhatIf } from './what-if';

interface BlockedBroker {
  readonly broker: number;
  /** The worst condition of a partition that objects to the stop. */
  readonly reason: 'offline' | 'belowMinIsr' | 'atMinIsr' | 'inDoubt' | 'unprovenMinIsr';
  /** Those in that condition. None for `inDoubt`. */
  readonly partitions: readonly LayoutPartition[];
}

export interface RestartPlan {
  /** Each is ascending. Those that bring back a second replica come first, then by their first id. Every ISR must have recovered before the next one. */
  readonly batches: readonly Brokers[];
  /** All other brokers, ascending. */
  readonly blocked: readonly BlockedBroker[];
  /** These have no more replicas than their minimum, so they cannot survive any restart and never block one. */
  readonly unprotected: readonly LayoutPartition[];
  /** The partitions whose ISR can be at its minimum or below it when their reassignment ends. */
  readonly shrinking: readonly Reassignment[];
}

export function restartPlan(cluster: Cluster, zones: Zones): RestartPlan {
  const unprotected: LayoutPartition[] = [];
  const groups: Group[] = [];
  const awaited = new Set<number>();

  for (const partition of cluster.layout.partitions) {
    const states = [partition, ...partition.others];
    const minIsr = partition.minIsr?.certain === true ? partition.minIsr.value : null;
    const isExcepted = isUnprotected(partition);
    if (isExcepted) unprotected.push(partition);
    for (const { leader, isr, replicas, missing } of states) {
      if (leader === NO_LEADER || isr === null) continue;
      if (isExcepted && isr.length === 1 && missing.length > 0) {
        // It keeps a leader only if a missing replica is back before its last one stops.
        for (const broker of missing) {
          groups.push({ members: [...isr, broker], limit: 1, replicas });
          awaited.add(broker);
        }
      }
      // An unprotected partition rejects writes during the restart, but it can at least keep a leader.
      const limit = isr.length - (isExcepted ? 1 : (minIsr ?? Infinity));
      if (limit > 0) groups.push({ members: isr, limit, replicas });
    }
  }

  for (const { target, leastInSync, minIsr } of cluster.layout.reassignments) {
    if (target.length < 2) continue;
    const limit = Math.max(1, leastInSync - (minIsr ?? Infinity));
    groups.push({ members: target, limit, replicas: target });
  }

  const shrinking = cluster.layout.reassignments.filter(
    ({ leastInSync, minIsr }) => leastInSync <= (minIsr ?? 1),
  );

  const blocked: BlockedBroker[] = [];
  const free: number[] = [];
  for (const broker of cluster.brokers) {
    const stop = whatIf(cluster, [broker]);
    if (answerOf(stop) === 'safe' || stop.unavoidable.length > 0) free.push(broker);
    else blocked.push({ broker, ...obstacleOf(cluster, stop) });
  }
  const batches =
    free.length === 0 ? [] : fewBatches(free, groups, [...brokersByZone(free, zones).values()]);
  const rankOf = (batch: Brokers): number => (batch.some((broker) => awaited.has(broker)) ? 0 : 1);
  return {
    batches: batches.toSorted((one, other) => rankOf(one) - rankOf(other)),
    blocked,
    unprotected,
    shrinking,
  };
}

function obstacleOf(
  { isInDoubt, layout }: Cluster,
  { safe, objections, needing }: WhatIf,
): Omit<BlockedBroker, 'broker'> {
  const { offline, blocksWrites, leaderless, conditional, needed } = objections;
  const isProven = ({ minIsr }: LayoutPartition): boolean => minIsr?.certain === true;
  const harmed = safe === null && isInDoubt ? [] : [...new Set([...offline, ...blocksWrites])];
  const conditions = [
    ['offline', leaderless],
    ['belowMinIsr', needed.filter(isProven)],
    ['atMinIsr', harmed.filter(isProven)],
    ['unprovenMinIsr', isInDoubt ? [] : [...new Set([...harmed, ...conditional, ...needing])]],
  ] as const;
  for (const [reason, all] of layout.oldestOutput === null ? [] : conditions) {
    const partitions = all.filter((partition) => !isUnprotected(partition));
    if (partitions.length > 0) return { reason, partitions };
  }
  return { reason: 'inDoubt', partitions: [] };
}
