import {
  NO_LEADER,
  type BrokerEvent,
  type Brokers,
  type ClusterEvidence,
  type PartitionEvidence,
  type PartitionState,
} from '../evidence';
import { apacheVersionOf } from '../store/version';
import { hadOtherMinIsr } from '../explain/partition';
import { healthOf, presentOf } from '../explain/present';
import { msBetween } from '../explain/time';

/** How a broker left the ISR: by the leader's shrink, by fencing, or by a controlled shutdown. */
export type Departure = 'lag' | 'fenced' | 'shutdown';

/** A state that the run must pass through. Null matches anything, and leader -1 is none. */
export interface Target {
  readonly leader: number | null;
  readonly leaderEpoch: number | null;
  readonly isr: Brokers | null;
  readonly replicas?: Brokers | null;
  /** The evidence leaves no room for another state between the previous one and this one. */
  readonly followsDirectly?: boolean;
  /** What the evidence says about the brokers that left, by broker id. */
  readonly departures?: Readonly<Partial<Record<number, Departure>>>;
  /** Whether the leader was elected uncleanly, if the evidence tells. */
  readonly unclean?: boolean | null;
  /** The ISR is known to be smaller than min.insync.replicas. */
  readonly underMinIsr?: boolean;
  /** How long the run stays in this state, if that is longer than one write. */
  readonly lastsMs?: number;
}

export interface KnownValue<Value> {
  readonly value: Value;
  /** If not, the search may use another value that explains the states better. */
  readonly certain: boolean;
}

/** What a reproduction is built from. It holds only numbers and switches: no line of the input, and no name. */
export interface Goal {
  readonly replicas: Brokers | null;
  readonly states: readonly Target[];
  readonly minIsr?: KnownValue<number> | null;
  /** The topic may have had another minimum during some of the states. */
  readonly hasMinIsrChanged?: boolean;
  readonly uncleanElection?: KnownValue<boolean> | null;
  readonly lagTimeMs?: number | null;
  readonly version?: string | null;
  readonly usesZooKeeper?: boolean;
  /** Some state has eligible leader replicas. */
  readonly usesElr?: boolean;
}

/** The controller logs a fencing just after the partition change that it causes. */
const LOGGED_LATER_MS = 2_000;

/** Longer than a producer's default delivery.timeout.ms, so that blocked writes fail. */
const LONGEST_STAY_MS = 150_000;
const UNKNOWN_STAY_MS = 30_000;
/** More would make a long incident slow to open. */
const LONG_STAYS = 3;

export function goalOf(partition: PartitionEvidence, cluster: ClusterEvidence): Goal {
  const { uncleanElection, states } = partition;
  const hasMinIsrChanged = hadOtherMinIsr(partition);
  // A run has one minimum. The latest would invent blocked writes, unless it blocks them now.
  const isLatestUsed =
    !hasMinIsrChanged || healthOf(presentOf(partition).worst, partition) === 'belowMinIsr';
  const minIsr = isLatestUsed ? partition.minIsr : null;
  const { lagTimeMs, version } = cluster.settings;
  const shrinks = shrinksOf(partition);
  const stays = staysOf(partition);
  return {
    replicas: partition.replicas,
    states: states.map((state, index) => {
      const before = states[index - 1];
      const { leader, leaderEpoch, isr, replicas, unclean, elr, partitionEpoch } = state;
      const isShrink = [index - 1, index].some((at) => shrinks.has(`${at}:${String(isr)}`));
      const previousEpoch = before?.partitionEpoch ?? null;
      return {
        leader,
        leaderEpoch,
        isr,
        replicas,
        unclean,
        followsDirectly:
          partition.fromMetadataDump ||
          (previousEpoch !== null && partitionEpoch === previousEpoch + 1),
        departures: before ? departuresOf(before, state, isShrink, cluster.brokerEvents) : {},
        underMinIsr: state.underMinIsr === true || (elr ?? []).length > 0,
        lastsMs: stays.get(index) ?? 0,
      };
    }),
    minIsr: minIsr && { value: minIsr.value, certain: minIsr.certain },
    hasMinIsrChanged,
    uncleanElection: uncleanElection && {
      value: uncleanElection.value,
      certain: uncleanElection.certain,
    },
    lagTimeMs: lagTimeMs?.value ?? null,
    version: version && apacheVersionOf(version.value),
    usesZooKeeper: cluster.mode === 'zookeeper',
    usesElr: states.some(({ elr }) => (elr ?? []).length > 0),
  };
}

/** By index, the lengths of the longest states in which a setting decides whether writes succeed. */
function staysOf({ states, minIsr, replicas }: PartitionEvidence): ReadonlyMap<number, number> {
  const enough = Math.min(Math.max(2, minIsr?.value ?? 0), replicas?.length ?? Infinity);
  const stays = states.flatMap((state, index): [number, number][] => {
    const { leader, underMinIsr, isr } = state;
    if (leader !== NO_LEADER && underMinIsr !== true && (isr?.length ?? enough) >= enough)
      return [];
    const next = states[index + 1];
    const ms = next === undefined ? null : msBetween(state, next);
    return [[index, Math.min(ms ?? UNKNOWN_STAY_MS, LONGEST_STAY_MS)]];
  });
  return new Map(stays.sort(([, one], [, other]) => other - one).slice(0, LONG_STAYS));
}

/** The leader's shrinks that were not rejected, each as `state:isr`. */
function shrinksOf({ facts }: PartitionEvidence): ReadonlySet<string> {
  return new Set(
    facts.flatMap((fact) =>
      fact.kind === 'proposal' && fact.change === 'shrink' && fact.answer !== 'rejected'
        ? [`${fact.afterState}:${String(fact.to)}`]
        : [],
    ),
  );
}

function departuresOf(
  before: PartitionState,
  after: PartitionState,
  isShrink: boolean,
  events: readonly BrokerEvent[],
): Record<number, Departure> {
  const gone = (before.isr ?? []).filter((broker) => after.isr?.includes(broker) === false);
  if (isShrink) return Object.fromEntries(gone.map((broker) => [broker, 'lag']));
  const deposed = before.leader === null || before.leader === after.leader ? [] : [before.leader];
  const [from, to] = [before.time, after.time];
  if (from === null || to === null) return {};
  const departures: Record<number, Departure> = {};
  for (const { broker, kind, time } of events) {
    if (time === null || time < from || time > to + LOGGED_LATER_MS) continue;
    if (!gone.includes(broker) && !deposed.includes(broker)) continue;
    // A controlled shutdown ends with a fencing too.
    if (kind === 'controlledShutdown') departures[broker] = 'shutdown';
    else if (kind === 'fenced' || kind === 'zkSessionLost') departures[broker] ??= 'fenced';
  }
  return departures;
}
