import type { BrokerId, Ms, Offset } from '#base/ids';
import type { Scoreboard } from '#sim/core/scoreboard';
import type { Pair } from '#sim/engine/comparison/axis';
import type { DifferencesAt } from '#sim/engine/comparison/differences';
import type { ComparisonSummary } from '#documents/lessons/comparison';

/** What to compare. A `run` is the id of a scenario or of a stored run, or a share code. */
export type ComparisonSource =
  /** An authored comparison of two Kafka versions, or of MiniKafka and Kafka. */
  | { readonly kind: 'kips' | 'versus'; readonly id: string }
  | { readonly kind: 'runs'; readonly run: string; readonly other: string }
  | { readonly kind: 'changes'; readonly run: string; readonly changes: SettingChanges }
  /** The replay of the step with this label. */
  | { readonly kind: 'replay'; readonly run: string; readonly step: string };

/**
 * New values by the name of a field of the model's configuration form, such as `minInsyncReplicas` or `generation`.
 * `producer.NAME` and `consumer.NAME` change a setting of every simulated client, such as `producer.acks`.
 * `acks` changes every produce command.
 */
export type SettingChanges = Readonly<Record<string, string>>;

/** The settings in the what-ifs' table, under Kafka's names. */
export type SettingName =
  | 'acks'
  | 'min.insync.replicas'
  | 'unclean.leader.election.enable'
  | 'enable.idempotence'
  | 'replica.lag.time.max.ms'
  | 'metadata.max.age.ms';

/** Another value of a setting, with the changes that give one run that value. */
export interface OtherSetting {
  readonly name: SettingName;
  readonly value: string;
  /** The setting as Kafka writes it, such as `acks=all`. */
  readonly label: string;
  readonly changes: SettingChanges;
}

/** How two runs differ in their harm, in sentences. */
export interface ComparisonVerdict {
  /** The worst difference, and then what else is worse in the same run. */
  readonly harm: readonly [string, ...string[]];
  /** What is worse in the other run, and then what that run's setting costs in general. */
  readonly price: readonly string[];
  /** What the safer run's setting costs in general, if that is known. It is also the last sentence of `price`. */
  readonly tradeOff?: string;
}

/** Everything about a comparison that does not depend on the playhead. */
export interface ComparisonInfo {
  readonly title: string;
  readonly sides: Pair<ComparedSide>;
  /** Null for an authored comparison, whose sides state their own outcomes. */
  readonly verdict: ComparisonVerdict | null;
  /** What becomes of the settings in a replay with another version; null for any other comparison. */
  readonly keptSettings: string | null;
  readonly instants: number;
  /** Whether either run has several partitions, in which case only counts are compared. */
  readonly isOfClusters: boolean;
  readonly opensAt: number;
  readonly differences: readonly DifferencesAt[];
  /** The labelled steps by which the runs are aligned; empty if they are aligned by cluster time. `at` is the index of an instant. */
  readonly steps: readonly { readonly label: string; readonly name: string; readonly at: number }[];
  /** The comparison's entry on the KIP page; null if that page does not list it. */
  readonly kip: ComparisonSummary | null;
  /** Whether a run that came with a link gives a different result here than the link's sender saw. */
  readonly differsFromLink: boolean;
  /** Whether the changed settings make a command that targets one message by its id hit another message, or none. */
  readonly hitsOtherMessages: boolean;
}

export interface ComparedSide {
  readonly name: string;
  /** How a sentence says that something happened in this run, such as “with acks=1” or “in Kafka 3.9”. */
  readonly phrase: string;
  readonly brokers: readonly BrokerId[];
  /** The authored summary of how the run ends. */
  readonly outcome: string | null;
  /** The harms in which the runs differ, the worst first, each with its amount in this run. The price of avoiding the worst has the tone `warn`. */
  readonly harms: readonly { readonly text: string; readonly tone: 'ok' | 'warn' | 'bad' }[];
  /** The scoreboard at the end, if the run has simulated clients. */
  readonly scoreboard: Scoreboard | null;
  /** How many records of the run's producers are still pending at the end of the run. */
  readonly pending: number;
}

export interface ComparedFramesParams {
  readonly source: ComparisonSource;
  /** The range of instants, which are the positions of the shared playhead. `to` is exclusive, and the range is clamped. */
  readonly from: number;
  readonly to: number;
  /** How many offsets of each log to include. */
  readonly columns?: number;
  /** The first offset to include; by default the window shows the end of the logs. */
  readonly heldAt?: Offset | undefined;
}

export interface ComparedInstant {
  readonly index: number;
  /** The cluster time since the start of both runs; null if the runs are aligned by steps. */
  readonly elapsedMs: Ms | null;
  /** Each run's own position, which has a fraction while the run is between two of its frames. */
  readonly positions: Pair<number>;
  /** For each run, the headline of the command that ends at this instant; null if no command ends there. */
  readonly headlines: Pair<string | null>;
  /** The playing time from the previous instant to this one, in ms at normal speed. */
  readonly durationMs: number;
}
