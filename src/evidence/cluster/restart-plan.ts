/**
 * Which brokers can be restarted together, and which not at all (MP-17).
 *
 * The first rule that fits a partition applies. The first three are those of Strimzi's operator.
 * - One with no more replicas than its minimum blocks nobody, and is a warning. If it has one replica left in sync,
 *   its missing brokers are restarted first, in other batches.
 * - One that is exactly at its minimum blocks the members of its ISR.
 * - One that is below its minimum, or offline, blocks all of its replicas.
 * - One whose minimum the input does not prove blocks all brokers, as does any other doubt.
 *
 * While a reassignment runs, a batch must also fit the smallest ISR that it can end with. If that can spare nobody, it is a warning.
 */
import { NO_LEADER, type Brokers } from '../evidence';
import { partitionName } from '../explain/partition';
import { fewBatches, type Group } from './batches';
import { brokersByZone, type Cluster, type Zones } from './cluster';
import {
  holdersOf,
  isJudgeable,
  type LastState,
  type Layout,
  type LayoutPartition,
} from './layout';
import type { Reassignment } from './reassignment';

/** The conditions of a partition that block a broker, the worst first. */
const CONDITIONS = ['offline', 'belowMinIsr', 'atMinIsr'] as const;
type Condition = (typeof CONDITIONS)[number];

export interface BlockedBroker {
  readonly broker: number;
  /** The worst condition that an output shows. Without one, `inDoubt` comes before `unprovenMinIsr`. */
  readonly reason: 'inDoubt' | 'unprovenMinIsr' | Condition;
  /** Those in that condition. For `unprovenMinIsr`, all of the cluster that lack a proven minimum; for `inDoubt`, none. */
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
  const unproven: LayoutPartition[] = [];
  const groups: Group[] = [];
  const awaited = new Set<number>();
  const obstacles = new Obstacles(cluster.layout);
  let { isInDoubt } = cluster;

  for (const partition of cluster.layout.partitions) {
    const states = [partition, ...partition.others];
    const minIsr = partition.minIsr?.certain === true ? partition.minIsr.value : null;
    const isUnprotected = states.every(
      ({ replicas }) => replicas !== null && replicas.length <= (minIsr ?? 1),
    );
    if (isUnprotected) unprotected.push(partition);
    else {
      if (minIsr === null) unproven.push(partition);
      isInDoubt ||= !states.some(isJudgeable);
      obstacles.add(partition, states, minIsr);
    }
    for (const { leader, isr, replicas, missing } of states) {
      if (leader === NO_LEADER || isr === null) continue;
      if (isUnprotected && isr.length === 1 && missing.length > 0) {
        // It keeps a leader only if a missing replica is back before its last one stops.
        for (const broker of missing) {
          groups.push({ members: [...isr, broker], limit: 1, replicas });
          awaited.add(broker);
        }
      }
      // An unprotected partition rejects writes during the restart, but it can at least keep a leader.
      const limit = isr.length - (isUnprotected ? 1 : (minIsr ?? Infinity));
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
    const obstacle = obstacles.worstOf(broker);
    if (obstacle !== null) blocked.push(obstacle);
    else if (isInDoubt) blocked.push({ broker, reason: 'inDoubt', partitions: [] });
    else if (unproven.length > 0)
      blocked.push({ broker, reason: 'unprovenMinIsr', partitions: unproven });
    else free.push(broker);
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

/** The partitions that an output shows to block each broker. */
class Obstacles {
  private readonly found: Record<Condition, Map<number, LayoutPartition[]>> = {
    offline: new Map(),
    belowMinIsr: new Map(),
    atMinIsr: new Map(),
  };
  /** The names of partitions that have no usable row, and of those with a state that only a log shows. Both are doubts. */
  private readonly withoutRow: ReadonlySet<string>;
  private readonly disputed: ReadonlySet<string>;

  constructor({ notDescribed, impossible, disputed }: Layout) {
    this.withoutRow = new Set([...notDescribed, ...impossible].map(partitionName));
    this.disputed = new Set(disputed.map(partitionName));
  }

  add(partition: LayoutPartition, states: readonly LastState[], minIsr: number | null): void {
    const blocks = states.map((state) => blockOf(state, minIsr));
    if (blocks.every((block) => block === null)) return;
    const name = partitionName(partition);
    if (this.withoutRow.has(name)) return;
    // The layout does not say which of the states is the output's, so all of them must agree.
    const isShown = (broker: number): boolean =>
      !this.disputed.has(name) || blocks.every((block) => block?.brokers.includes(broker));
    for (const block of blocks) {
      if (block === null) continue;
      const byBroker = this.found[block.condition];
      for (const broker of block.brokers.filter(isShown)) {
        const partitions = byBroker.get(broker);
        if (partitions === undefined) byBroker.set(broker, [partition]);
        else if (partitions.at(-1) !== partition) partitions.push(partition);
      }
    }
  }

  worstOf(broker: number): BlockedBroker | null {
    for (const reason of CONDITIONS) {
      const partitions = this.found[reason].get(broker);
      if (partitions !== undefined) return { broker, reason, partitions };
    }
    return null;
  }
}

/** `minIsr` is null unless it is proven. */
function blockOf(
  state: LastState,
  minIsr: number | null,
): { readonly condition: Condition; readonly brokers: Brokers } | null {
  const { leader, isr, isBelowMinIsr } = state;
  if (leader === NO_LEADER) return { condition: 'offline', brokers: holdersOf(state) };
  if (minIsr === null) return null;
  if (isBelowMinIsr) return { condition: 'belowMinIsr', brokers: holdersOf(state) };
  return isr !== null && isr.length <= minIsr ? { condition: 'atMinIsr', brokers: isr } : null;
}
