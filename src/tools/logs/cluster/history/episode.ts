import type { BrokerEvent, Brokers, SourceLine } from '../../evidence';
import type { PartitionId } from '../../explain/partition';
import type { BrokerEventKind } from './broker-events';
import type { ChangeKind, Effect } from './effects';
import type { Harms } from './harms';
import type { Point } from './series';

/** Lines that say the same at about one time. An episode is never the cause of another. */
export interface Episode {
  readonly kind: BrokerEventKind | ChangeKind;
  /** Counted from 1, including the episodes that were left out. */
  readonly position: number;
  /** Ascending. */
  readonly brokers: Brokers;
  /** The followers that logged a failed fetch, or the leaders that logged a shrink. */
  readonly observers: Brokers;
  /** Of its first line, and of its last. */
  readonly time: number | null;
  readonly until: number | null;
  /** Its lines can be later than what they show. */
  readonly isLatest: boolean;
  /** An output without a time shows it, and `time` is that of the line before that output. It is then never `isLatest`. */
  readonly isSeenLater: boolean;
  readonly isFromOutputs: boolean;
  /** How many partitions have each effect in one of its lines. */
  readonly counts: Readonly<Record<Effect, number>>;
  /** One broker leaves some partition's ISR more than once. */
  readonly repeats: boolean;
  readonly typical: Typical | null;
  /** Its first line, and a few others. */
  readonly lines: readonly SourceLine[];
}

/** A partition that shows the episode, and the state in which it does. */
export interface Typical extends PartitionId {
  readonly stateIndex: number;
  /** The time of a line that has no state of its own. `stateIndex` is then that of the state before. */
  readonly laterAt?: number;
}

export interface ClusterHistory {
  /** In order. */
  readonly episodes: readonly Episode[];
  readonly harms: Harms;
  /** The counts of all episodes added up, including those that were left out. */
  readonly totals: Episode['counts'];
  /** How many episodes were left out. */
  readonly omittedEpisodes: number;
  /** Some partition has lost the beginning of its history, so episodes may be missing or too small. */
  readonly isShortened: boolean;
  /** How many partitions lack a replica in their first log line. */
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

export function mayLoseRecords({ kind }: Pick<Episode, 'kind'>): boolean {
  return kind === 'truncation' || kind === 'uncleanElection' || kind === 'electionOutsideIsr';
}

export function blocksWrites({ counts }: Episode): boolean {
  return counts.offline + counts.belowMinIsr + counts.deletedOffline > 0;
}

/** Keeps all that may lose records, and `count` others: the first and the last of those that block writes, and of the rest. */
export function shortened(episodes: readonly Episode[], count: number): readonly Episode[] {
  const others = episodes.filter((each) => !mayLoseRecords(each));
  const omitted = [others.filter(blocksWrites), others.filter((each) => !blocksWrites(each))]
    .flatMap((some) =>
      some.map((episode, at) => ({ episode, depth: Math.min(at, some.length - 1 - at) })),
    )
    .sort((one, other) => one.depth - other.depth)
    .slice(count);
  const hidden = new Set(omitted.map(({ episode }) => episode));
  return episodes.filter((episode) => !hidden.has(episode));
}
