/**
 * Whether some brokers may stop, and what that would do to each partition (MP-8, MP-9), counted as Kafka's gauges do
 * (MP-12). The restart advice, the what-if and the restart plan all take their answer from `whatIf`.
 *
 * If a whole ISR stops, an ELR member counts as the new leader only if its broker is in some other ISR, and the answer
 * is then unknown at best. Unclean elections are not counted on, and a running reassignment counts only with the ISR
 * of the output.
 */
import { NO_LEADER, type Brokers } from '../evidence';
import type { Cluster } from './cluster';
import { awaitedBy, holdersOf, type LastState, type LayoutPartition } from './layout';

export interface Counts {
  readonly offline: number;
  /** With a leader, and below the smaller of min.insync.replicas and the number of replicas. */
  readonly belowMinIsr: number;
  /** With an ISR that is smaller than the list of replicas, whether or not there is a leader. */
  readonly underReplicated: number;
}

/** The partitions that get into each condition, and are not in it already. */
type Affected = Readonly<Record<keyof Counts | 'newLeader', readonly LayoutPartition[]>>;

/** What speaks against a stop in one state of a partition. */
export type Objection =
  /** It would lose its whole ISR. */
  | 'offline'
  /** It would fall below its minimum. */
  | 'blocksWrites'
  /** It has no leader, and a stopped broker has a replica. */
  | 'leaderless'
  /** It has no leader, and its election waits for a stopped broker. */
  | 'awaited'
  /** Its ISR would shrink, and its minimum is not proven. */
  | 'conditional'
  /** It is or may be below its minimum already, and a stopped broker has a replica. */
  | 'needed';

export type Answer = 'offline' | 'blocksWrites' | 'unknown' | 'needed' | 'safe';

export interface WhatIf {
  /** No further partition goes offline or below its minimum. Null if the evidence cannot tell. */
  readonly safe: boolean | null;
  /** The partitions that raise each objection, in any state that may be the latest. */
  readonly objections: Readonly<Record<Objection, readonly LayoutPartition[]>>;
  /** What objects to one broker's stop, if all of it is unprotected and nothing is in doubt. The restart plan only warns of it. */
  readonly unavoidable: readonly LayoutPartition[];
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

/** One state of a partition whose ISR the stop shrinks. */
interface Outcome {
  readonly isOffline: boolean;
  readonly fallsBelowMinIsr: boolean;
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

export function answerOf({ safe, affected, needing }: WhatIf): Answer {
  if (safe === null) return 'unknown';
  if (!safe) return affected.offline.length > 0 ? 'offline' : 'blocksWrites';
  return needing.length > 0 ? 'needed' : 'safe';
}

/** It has no more replicas than its minimum, so every restart of one interrupts it. */
export function isUnprotected(partition: LayoutPartition): boolean {
  const minimum = partition.minIsr?.certain === true ? partition.minIsr.value : 1;
  const hasNoSpare = ({ replicas }: LastState) => replicas !== null && replicas.length <= minimum;
  return hasNoSpare(partition) && partition.others.every(hasNoSpare);
}

/** The counts follow the worst of the states that may be the latest. `safe` is true or false only if all of them agree. */
export function whatIf(cluster: Cluster, stopped: Brokers): WhatIf {
  const stops = new Set(stopped);
  const isStopped = (broker: number): boolean => stops.has(broker);
  const [only] = stopped;
  const candidates =
    only !== undefined && stopped.length === 1
      ? cluster.partitionsOn(only)
      : cluster.layout.partitions;
  const affected = listsOf('offline', 'belowMinIsr', 'underReplicated', 'newLeader');
  const objections = listsOf(
    'offline',
    'blocksWrites',
    'leaderless',
    'awaited',
    'conditional',
    'needed',
  );
  const { objecting, needing, fromElr } = listsOf('objecting', 'needing', 'fromElr');
  let noLongerCounted = 0;
  let smallestUnprovenIsr = Infinity;
  let isHarmCertain = false;

  for (const partition of candidates) {
    const { others, minIsr } = partition;
    const isProven = minIsr?.certain === true;
    let harms = 0;
    for (let index = -1; index < others.length; index += 1) {
      const state = index < 0 ? partition : (others[index] ?? partition);
      const { leader, isBelowMinIsr, missing } = state;
      const isLeaderless = leader === NO_LEADER;
      const needed = isLeaderless || isBelowMinIsr ? holdersOf(state) : isProven ? null : missing;
      if (needed?.some(isStopped) === true) {
        note(partition, objecting, objections[isLeaderless ? 'leaderless' : 'needed'], needing);
        if (isLeaderless && awaitedBy(state).some(isStopped)) note(partition, objections.awaited);
      }

      const outcome = outcomeOf(state, minIsr?.value ?? 1, isStopped, cluster.serving);
      if (outcome === null) continue;
      const { isOffline, fallsBelowMinIsr, isFromElr, isrSize } = outcome;
      if (isOffline || isFromElr) note(partition, objecting, objections.offline);
      else if (fallsBelowMinIsr) note(partition, objecting, objections.blocksWrites);
      if (isOffline || fallsBelowMinIsr) harms += 1;
      else if (!isProven) {
        note(partition, objecting, objections.conditional);
        smallestUnprovenIsr = Math.min(smallestUnprovenIsr, isrSize);
      }
      if (index >= 0) continue;

      if (isOffline) affected.offline.push(partition);
      else if (leader !== null && isStopped(leader)) affected.newLeader.push(partition);
      if (fallsBelowMinIsr) affected.belowMinIsr.push(partition);
      if (isOffline && isBelowMinIsr) noLongerCounted += 1;
      if (!isUnderReplicated(partition)) affected.underReplicated.push(partition);
      if (isFromElr) fromElr.push(partition);
    }
    isHarmCertain ||= harms > others.length;
  }

  const before = countsOf(cluster);
  const { offline, blocksWrites, conditional } = objections;
  const mayHarm =
    cluster.isInDoubt || offline.length + blocksWrites.length + conditional.length > 0;
  // A log does not say that its last state still holds.
  const isUnsafe = isHarmCertain && cluster.layout.oldestOutput !== null;
  const isExcepted = stopped.length === 1 && !cluster.isInDoubt && objecting.every(isUnprotected);
  return {
    safe: isUnsafe ? false : mayHarm ? null : true,
    objections,
    unavoidable: isExcepted ? objecting : [],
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

/** Null if the ISR does not change. */
function outcomeOf(
  { leader, isr, elr, replicas, offlineReplicas, isBelowMinIsr }: LastState,
  minIsr: number,
  isStopped: (broker: number) => boolean,
  serving: ReadonlySet<number>,
): Outcome | null {
  if (leader === NO_LEADER || isr === null) return null;
  let remaining = 0;
  for (const broker of isr) if (!isStopped(broker)) remaining += 1;
  if (remaining === isr.length) return null;
  // Only a broker that serves another partition is known to be unfenced.
  const isFromElr =
    remaining === 0 &&
    (elr ?? []).some(
      (broker) =>
        !isStopped(broker) && serving.has(broker) && offlineReplicas?.includes(broker) !== true,
    );
  const isrSize = isFromElr ? 1 : remaining;
  const minimum = Math.min(minIsr, replicas?.length ?? Infinity);
  return {
    isOffline: isrSize === 0,
    fallsBelowMinIsr: isrSize > 0 && isrSize < minimum && !isBelowMinIsr,
    isFromElr,
    isrSize,
  };
}

function listsOf<Name extends string>(...names: Name[]): Record<Name, LayoutPartition[]> {
  const entries = names.map((name): [Name, LayoutPartition[]] => [name, []]);
  return Object.fromEntries(entries) as Record<Name, LayoutPartition[]>;
}

/** Several states of one partition can raise the same objection. */
function note(partition: LayoutPartition, ...lists: LayoutPartition[][]): void {
  for (const list of lists) if (list.at(-1) !== partition) list.push(partition);
}

function isUnderReplicated({ isr, replicas, missing }: LastState): boolean {
  return isr !== null && (replicas === null ? missing.length > 0 : isr.length < replicas.length);
}
