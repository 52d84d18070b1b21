import type { BrokerEvent, Brokers, SourceLine, Symptom } from '../../evidence';
import type { PartitionId } from '../../explain/partition';
import type { Bounds } from '../../history/bounds';
import type { OutageCause } from '../../history/outages';
import type { Effect, OwnCause } from './effects';
import type { FaultKind } from './faults';
import type { Harms } from './harms';
import type { Point } from './series';
import type { UnexplainedHarm } from './unexplained';

/** All the changes that share one cause. */
export interface Episode {
  readonly kind: FaultKind | OwnCause;
  /** Those that left, came back or took over, ascending. */
  readonly brokers: Brokers;
  /** Of the first line about its brokers, or else of its first change. */
  readonly time: number | null;
  /** Of its last line, or Infinity if a broker stays down. */
  readonly until: number | null;
  /** Only an output shows it, so it happened at some time before `time`. */
  readonly isFromOutputs: boolean;
  /** Some of its changes follow from an outage, and no line of their partition shows them. */
  readonly isInferred: boolean;
  /** How many partitions had each effect. */
  readonly counts: Readonly<Record<Effect, number>>;
  /** How often a broker left an ISR. It exceeds `shrinks` if followers flap. */
  readonly removals: number;
  /** For lag: three numbers for each follower that left an ISR. See `shrinksOf`. */
  readonly shrinks: readonly number[];
  /** The topics with known users that went offline or below their minimum. */
  readonly blockedTopics: readonly string[];
  /** The brokers that blocked writes by leaving an ISR that lacked a replica already. */
  readonly leftTooEarly: Brokers;
  readonly typical: Typical | null;
  /** The lines about its brokers, and then those of the typical partition. */
  readonly lines: readonly SourceLine[];
  /** How long acks=all writes waited for a broker before it left the ISRs: at least so long if that is proven, or else at most. 0 is unknown. */
  readonly hang: { readonly ms: number; readonly isProven: boolean } | null;
  /** The outages that it begins or ends. */
  readonly outage: {
    readonly cause: OutageCause;
    /** The followers that could not fetch from its brokers. */
    readonly observers: Brokers;
    /** Only one follower's failed fetches show it. */
    readonly mayBeLink: boolean;
    readonly symptoms: readonly Symptom['kind'][];
    /** How many replicas the failed log directories held, or 0 if no line tells. */
    readonly offlineLogs: number;
    /** A new controller does not list the brokers, and no line shows them leave. */
    readonly isOnlyAbsent: boolean;
    /** Only a later line shows it, so the episode's time is the latest at which it can have happened. */
    readonly isUndated: boolean;
    /** Its lines give the moment at which it began, as those of a shutdown do. */
    readonly hasExactBeginning: boolean;
    readonly hasStopped: boolean;
    readonly hasRestarted: boolean;
    /** No line shows that a broker which left is back. */
    readonly isUnended: boolean;
    /** From the least that the shortest lasted to the most that the longest did. */
    readonly length: Bounds;
    readonly atOnce: { readonly count: number; readonly ms: number };
  } | null;
}

/** A partition that shows the episode, at the state that the episode began. */
export interface Typical extends PartitionId {
  readonly stateIndex: number;
  /** The time of a change that has no state of its own. `stateIndex` is then that of the state before. */
  readonly laterAt?: number;
}

export interface ClusterHistory {
  /** In order. */
  readonly episodes: readonly Episode[];
  readonly harms: Harms;
  readonly unexplained: readonly UnexplainedHarm[];
  /** How many less important ones were left out. */
  readonly omittedEpisodes: number;
  /** Some partition has lost the beginning of its history, so episodes may be missing or too small. */
  readonly isShortened: boolean;
  /** How many partitions lack a replica in their first log line, for no reason that a line gives. */
  readonly shortAtStart: number;
  /** How many partitions may have gone offline earlier than any line shows. */
  readonly undatedOffline: number;
  /** How many partitions may have lacked a replica under a minimum ISR that is not the latest. */
  readonly underOtherMinIsr: number;
  /** The brokers whose state-change.log gives a state. Empty if a dump or a controller's lines cover all brokers. */
  readonly loggingBrokers: Brokers;
  readonly series: readonly Point[];
  /** Each broker's last event, unless it has been in an ISR since its return. */
  readonly lastEvents: readonly BrokerEvent[];
}

/** `partition` is a position in the layout. */
export function* shrinksOf({ shrinks }: Episode) {
  for (let at = 0; at < shrinks.length; at += 3) {
    const [partition = 0, leader = 0, follower = 0] = shrinks.slice(at, at + 3);
    yield { partition, leader, follower };
  }
}

/** Higher for an episode that matters more: by the worst that it did, and then by how many suffered that, and for how long. */
export function weightOf(episode: Episode): number {
  const { kind, counts, outage } = episode;
  const isOnlyWarning =
    kind === 'outage' && outage?.cause === 'unknown' && counts.lostReplica === 0;
  const harms = [
    kind === 'uncleanElection',
    counts.truncatedCommitted > 0,
    kind === 'electionOutsideIsr',
    counts.offline + counts.deletedOffline > 0,
    counts.belowMinIsr + counts.mayBeOffline > 0,
    kind === 'logDirFailed',
    isUnended(episode),
    kind !== 'return' && outage !== null && outage.cause !== 'shutdown' && !isOnlyWarning,
    counts.lostReplica > 0,
  ];
  const rank = harms.includes(true) ? harms.length - harms.indexOf(true) : 0;
  const minutes = (outage?.length.earliest ?? 0) / 60_000;
  const harmed =
    counts.offline ||
    counts.belowMinIsr ||
    counts.mayBeOffline ||
    Math.max(...Object.values(counts));
  const size = Math.max(1, harmed) * Math.max(1, minutes);
  return 2 * rank + Number(isUnended(episode)) + size / (size + 1);
}

/** It begins an outage whose end no line shows. */
export function isUnended({ kind, outage }: Episode): boolean {
  return kind !== 'return' && outage?.isUnended === true;
}

/** Keeps their order. */
export function mostImportant(episodes: readonly Episode[], count: number): readonly Episode[] {
  const kept = new Set(
    episodes.toSorted((one, other) => weightOf(other) - weightOf(one)).slice(0, count),
  );
  return episodes.filter((episode) => kept.has(episode));
}

/** The brokers that have come back from an outage, and have left no ISR since. */
export function returnedIn(episodes: readonly Episode[]): Brokers {
  const returned = new Set<number>();
  for (const { kind, brokers, counts } of episodes) {
    for (const broker of brokers) {
      if (kind === 'return' || kind === 'rollingRestart') returned.add(broker);
      else if (counts.lostReplica > 0) returned.delete(broker);
    }
  }
  return [...returned];
}
