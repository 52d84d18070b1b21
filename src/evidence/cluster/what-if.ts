/**
 * What stopping some brokers would do to each partition (MP-8, MP-9), counted as Kafka's gauges do (MP-12).
 *
 * If a whole ISR stops, an ELR member counts as the new leader only if its broker is in some other ISR, and the answer
 * is then unknown at best. Unclean elections are not counted on, and a running reassignment counts only with the ISR
 * of the output.
 */
import { NO_LEADER, type Brokers } from '../evidence';
import type { Cluster } from './cluster';
import { holdersOf, type LastState, type LayoutPartition } from './layout';

export interface Counts {
  readonly offline: number;
  /** With a leader, and below the smaller of min.insync.replicas and the number of replicas. */
  readonly belowMinIsr: number;
  /** With an ISR that is smaller than the list of replicas, whether or not there is a leader. */
  readonly underReplicated: number;
}

/** The partitions that get into each condition, and are not in it already. */
export type Affected = Readonly<Record<keyof Counts | 'newLeader', readonly LayoutPartition[]>>;

export interface WhatIf {
  /** No further partition goes offline or below its minimum. Null if the evidence cannot tell. */
  readonly safe: boolean | null;
  readonly before: Counts;
  readonly after: Counts;
  readonly affected: Affected;
  /** These keep a leader only by an election from the ELR, which a failed log directory would prevent (SF-5). */
  readonly fromElr: readonly LayoutPartition[];
  /** These need a replica on a stopped broker, because they are offline or may be below their minimum already. */
  readonly needing: readonly LayoutPartition[];
  /** The smallest ISR that shrinks and whose min.insync.replicas is not proven. Null if there is none. */
  readonly smallestUnprovenIsr: number | null;
}

/** One partition after the stop. */
interface Outcome {
  readonly isOffline: boolean;
  readonly isBelowMinIsr: boolean;
  readonly isFromElr: boolean;
  readonly isrSize: number;
}

const totals = new WeakMap<Cluster, Counts>();

export function countsOf(cluster: Cluster): Counts {
  const known = totals.get(cluster);
  if (known !== undefined) return known;
  const counts = { offline: 0, belowMinIsr: 0, underReplicated: 0 };
  for (const partition of cluster.layout.partitions) {
    if (partition.leader === NO_LEADER) counts.offline += 1;
    if (partition.isBelowMinIsr) counts.belowMinIsr += 1;
    if (isUnderReplicated(partition)) counts.underReplicated += 1;
  }
  totals.set(cluster, counts);
  return counts;
}

/** The counts follow the worst of the states that may be the latest. `safe` is true or false only if all of them agree. */
export function whatIf(cluster: Cluster, stopped: Brokers): WhatIf {
  const stop = new Stop(cluster, stopped);
  const [only] = stopped;
  const candidates =
    only !== undefined && stopped.length === 1
      ? cluster.partitionsOn(only)
      : cluster.layout.partitions;
  const affected: Record<keyof Affected, LayoutPartition[]> = {
    offline: [],
    belowMinIsr: [],
    underReplicated: [],
    newLeader: [],
  };
  const fromElr: LayoutPartition[] = [];
  const needing: LayoutPartition[] = [];
  let noLongerCounted = 0;
  let smallestUnprovenIsr = Infinity;
  let isHarmPossible = false;
  let isHarmCertain = false;

  for (const partition of candidates) {
    const { leader, others, minIsr } = partition;
    const needed =
      leader === NO_LEADER || partition.isBelowMinIsr
        ? holdersOf(partition)
        : minIsr?.certain === true
          ? []
          : partition.missing;
    if (needed.some(stop.has)) needing.push(partition);

    let harms = 0;
    for (let index = -1; index < others.length; index += 1) {
      const state = index < 0 ? partition : (others[index] ?? partition);
      const outcome = stop.outcomeOf(state, partition);
      if (outcome === null) continue;
      const { isOffline, isBelowMinIsr, isFromElr, isrSize } = outcome;
      if (isOffline || (isBelowMinIsr && !state.isBelowMinIsr)) harms += 1;
      else if (minIsr?.certain !== true)
        smallestUnprovenIsr = Math.min(smallestUnprovenIsr, isrSize);
      isHarmPossible ||= isFromElr;
      if (index >= 0) continue;

      if (isOffline) affected.offline.push(partition);
      else if (leader !== null && stop.has(leader)) affected.newLeader.push(partition);
      if (isBelowMinIsr && !partition.isBelowMinIsr) affected.belowMinIsr.push(partition);
      if (isOffline && partition.isBelowMinIsr) noLongerCounted += 1;
      if (!isUnderReplicated(partition)) affected.underReplicated.push(partition);
      if (isFromElr) fromElr.push(partition);
    }
    isHarmPossible ||= harms > 0;
    isHarmCertain ||= harms > others.length;
  }

  const before = countsOf(cluster);
  const isUnproven = isHarmPossible || smallestUnprovenIsr < Infinity || cluster.isInDoubt;
  // A log does not say that its last state still holds.
  const isUnsafe = isHarmCertain && cluster.layout.oldestOutput !== null;
  return {
    safe: isUnsafe ? false : isUnproven ? null : true,
    before,
    after: {
      offline: before.offline + affected.offline.length,
      belowMinIsr: before.belowMinIsr + affected.belowMinIsr.length - noLongerCounted,
      underReplicated: before.underReplicated + affected.underReplicated.length,
    },
    affected,
    fromElr,
    needing,
    smallestUnprovenIsr: smallestUnprovenIsr < Infinity ? smallestUnprovenIsr : null,
  };
}

class Stop {
  private readonly stopped: ReadonlySet<number>;

  constructor(
    private readonly cluster: Cluster,
    stopped: Brokers,
  ) {
    this.stopped = new Set(stopped);
  }

  readonly has = (broker: number): boolean => this.stopped.has(broker);

  /** Null if the partition does not change. */
  outcomeOf(state: LastState, { minIsr }: LayoutPartition): Outcome | null {
    const { leader, isr, elr, replicas, offlineReplicas } = state;
    if (leader === NO_LEADER || isr === null) return null;
    let remaining = 0;
    for (const broker of isr) if (!this.stopped.has(broker)) remaining += 1;
    if (remaining === isr.length) return null;
    // Only a broker that serves another partition is known to be unfenced.
    const isFromElr =
      remaining === 0 &&
      (elr ?? []).some(
        (broker) =>
          !this.stopped.has(broker) &&
          this.cluster.serving.has(broker) &&
          offlineReplicas?.includes(broker) !== true,
      );
    const isrSize = isFromElr ? 1 : remaining;
    const minimum = Math.min(minIsr?.value ?? 1, replicas?.length ?? Infinity);
    return {
      isOffline: isrSize === 0,
      isBelowMinIsr: isrSize > 0 && (state.isBelowMinIsr || isrSize < minimum),
      isFromElr,
      isrSize,
    };
  }
}

function isUnderReplicated({ isr, replicas, missing }: LastState): boolean {
  return isr !== null && (replicas === null ? missing.length > 0 : isr.length < replicas.length);
}
