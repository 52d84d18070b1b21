import type { BrokerId, Ms, Offset } from '#core/ids';
import type { Internal } from '#core/internals';
import type { Scoreboard } from '#core/scoreboard';
import type { Pair } from '#engine/comparison/axis';
import type { DifferencesAt } from '#engine/comparison/differences';
import type { ComparisonSummary } from '#lessons/comparison';

/** The data of two runs side by side. This file holds only types. */

/** What to compare. A `run` is the id of a scenario or of a stored run, or a share code. */
export type ComparisonSource =
  /** An authored comparison of two Kafka versions, or of MiniKafka and Kafka. */
  | { readonly kind: 'kips' | 'versus'; readonly id: string }
  | { readonly kind: 'runs'; readonly run: string; readonly other: string }
  | { readonly kind: 'changes'; readonly run: string; readonly changes: SettingChanges };

/**
 * New values by the name of a field of the model's configuration form, such as `minInsyncReplicas` or `generation`.
 * `producer.NAME` and `consumer.NAME` change a setting of every simulated client, such as `producer.acks`.
 * `acks` changes every produce command.
 */
export type SettingChanges = Readonly<Record<string, string>>;

/** Everything about a comparison that does not depend on the playhead. */
export interface ComparisonInfo {
  readonly title: string;
  readonly sides: Pair<ComparedSide>;
  readonly instants: number;
  /** Whether a run has several partitions, so that only counts are compared. */
  readonly isOfClusters: boolean;
  readonly opensAt: number;
  readonly differences: readonly DifferencesAt[];
  /** The labelled steps by which the runs are aligned; none if they are aligned by cluster time. */
  readonly steps: readonly { readonly label: string; readonly name: string; readonly at: number }[];
  readonly internals: readonly Internal[];
  /** The entry on the KIP page, if this is one. */
  readonly kip: ComparisonSummary | null;
  /** Whether a run that came with a link has another result than its sender saw. */
  readonly differsFromLink: boolean;
  /** Whether, under the changed settings, a command on a single message finds another message or none. */
  readonly hitsOtherMessages: boolean;
}

export interface ComparedSide {
  readonly name: string;
  /** Whether the name is a product or version, which a sentence can use after "in". */
  readonly isProduct: boolean;
  readonly brokers: readonly BrokerId[];
  /** The authored summary of how the run ends. */
  readonly outcome: string | null;
  /** The scoreboard at the end, if the run has simulated clients. */
  readonly scoreboard: Scoreboard | null;
  /** How many records of its producers have no outcome at the end. */
  readonly pending: number;
}

export interface ComparedFramesParams {
  readonly source: ComparisonSource;
  /** Instants, `to` exclusive. The range is clamped. */
  readonly from: number;
  readonly to: number;
  /** How many offsets of each log to include. */
  readonly columns: number;
  /** The first offset to include; by default the window shows the end of the logs. */
  readonly heldAt?: Offset | undefined;
}

export interface ComparedInstant {
  readonly index: number;
  /** Null if the runs are aligned by steps. */
  readonly elapsedMs: Ms | null;
  /** Each run's own position, which has a fraction while the run is between two of its frames. */
  readonly positions: Pair<number>;
  /** Where a run is at the end of a command, the headline of that command; otherwise null. */
  readonly headlines: Pair<string | null>;
  /** The playing time from the instant before, in ms at normal speed. */
  readonly durationMs: number;
}
