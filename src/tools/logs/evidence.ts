// What logs and command output prove about a cluster, as plain data that can be posted between threads.
//
// Entry points:
//   readEvidence(text | [{ name, text }])   in read-evidence.ts, for text that is already in memory
//   readStreams(inputs, options)            in read-streams.ts, for bytes of any size, encoding and compression
//   read(inputs, onProgress, signal)        in page/reading/read.ts, which does so in a worker
//
// `null` always means unknown. Times are milliseconds since 1970, and a time without a zone is read as UTC, so
// formatting it as UTC gives back what the log printed. Equal lists of brokers may be one shared array.

import type { KnownLines } from './store/known-lines';

/** Broker ids. An ISR or ELR is sorted; replicas are in printed order, the preferred leader first. */
export type Brokers = readonly number[];

/** Shared, so that an empty list takes no memory. */
export const NO_BROKERS: Brokers = [];

/** The value of `leader` for a partition that has none. */
export const NO_LEADER = -1;

export type SourceFamily =
  /** `kafka-topics --describe` and other tables */
  | 'describe'
  /** `kcat -L`, also with `-J` */
  | 'kcat'
  /** A broker's `server.log` */
  | 'serverLog'
  /** `state-change.log` */
  | 'stateChangeLog'
  /** `controller.log`, without its lines at DEBUG */
  | 'controllerLog'
  /** The log of Strimzi's operator */
  | 'operatorLog'
  /** `kafka-dump-log --cluster-metadata-decoder` */
  | 'metadataDump'
  /** A replica's files */
  | 'replicaFiles'
  /** Settings */
  | 'settings';

/** Every form of line that is read, and the family of sources in which it appears. */
export const FAMILY_OF_FORM = {
  /** A topic's header proves its number of partitions, its id and the settings that it lists. */
  describeHeader: 'describe',
  /** A partition's row proves the leader, ISR, ELR, replicas and observers as one node saw them, but no epoch or cause. */
  describeRow: 'describe',
  /**
   * A row of another table, such as topicctl's, proves the leader, ISR and replicas, but not that no partition is
   * missing.
   */
  tableRow: 'describe',
  /** A partition proves its leader, ISR and replicas, but no setting. */
  kcatRow: 'kcat',
  /** The list of brokers proves which ones were alive. */
  kcatBrokers: 'kcat',
  /** `Shrinking ISR` proves the ISR before the attempt and offsets, but not that it was committed or who was slow. */
  shrinkingIsr: 'serverLog',
  /** `Expanding ISR` proves the ISR before the attempt. */
  expandingIsr: 'serverLog',
  /** `ISR updated` proves a commit and its partition epoch. Its absence proves nothing. */
  isrUpdated: 'serverLog',
  /** `Cached zkVersion` proves a rejected proposal, but no state. */
  cachedZkVersion: 'serverLog',
  /** `Failed to alter partition` proves the same. */
  failedToAlter: 'serverLog',
  /**
   * `NotEnoughReplicasException` proves a rejected write, the minimum ISR and from 2.1 the ISR. A client’s error
   * proves no ISR.
   */
  notEnoughReplicas: 'serverLog',
  /**
   * `Truncating` proves an attempt. Only `Truncating to offset` removes records, and it does not say how many or
   * whether they were acknowledged.
   */
  truncation: 'serverLog',
  /**
   * A start, a shutdown, or `Stopping serving replicas in dir`, which proves a failed log directory but not which
   * partitions it held.
   */
  brokerLifecycle: 'serverLog',
  /**
   * A follower's `could not be established`, `Error sending fetch request` and `Cancelled in-flight FETCH` prove that it
   * could not fetch, but not whether the leader or the network failed. A request far past its timeout and
   * `no clean shutdown file was found` are reported as they are.
   */
  brokerSymptom: 'serverLog',
  /** A fetcher's line about a partition proves which broker the follower took for its leader, but no state. */
  fetcherLine: 'serverLog',
  /** `Kafka version` proves the version. */
  kafkaVersion: 'serverLog',
  /** `Leader … starts at leader epoch` proves a committed state and offsets, but not when it was committed. */
  leaderStarts: 'stateChangeLog',
  /** `Follower … starts at leader epoch` proves the leader epoch, the offsets and often the leader. */
  followerStarts: 'stateChangeLog',
  /** `Skipped the become-leader` proves a committed state. */
  skippedBecomeLeader: 'stateChangeLog',
  /** `Skipped the become-follower` proves a committed state. */
  skippedBecomeFollower: 'stateChangeLog',
  /** `Cached leader info` proves a committed state. */
  cachedLeaderInfo: 'stateChangeLog',
  /** `Changed partition` proves a state that a ZooKeeper controller committed. */
  changedPartition: 'stateChangeLog',
  /** `Failed to elect leader` proves a failed election, but no state. */
  failedElection: 'stateChangeLog',
  /**
   * `Selected new leader and ISR` and `No broker in ISR is alive` prove an old controller's election, but not that it
   * was stored.
   */
  selectedLeader: 'controllerLog',
  /** `UNCLEAN partition change` proves the states before and after, but neither an election nor that records were lost. */
  uncleanChange: 'controllerLog',
  /** `Replayed PartitionRecord` proves a first state. */
  replayedPartition: 'controllerLog',
  /**
   * Fencing, unfencing, shutdown, registration, an offline directory and `Broker failure callback` prove what the controller decided, but
   * not a crash.
   */
  controllerBroker: 'controllerLog',
  /** A new ZooKeeper controller's `Currently active brokers in the cluster` proves that every other broker is down. */
  activeBrokers: 'controllerLog',
  /** `Replayed ConfigRecord` proves the value of a setting. */
  controllerConfig: 'controllerLog',
  /** `Replayed partition assignment change` proves that a reassignment began, but no state. */
  assignmentChange: 'controllerLog',
  /**
   * `Replayed RemoveTopicRecord` and `Deletion of topic` prove a deleted topic, but not that every broker has deleted
   * its files.
   */
  topicDeletion: 'controllerLog',
  /** `will be under-replicated` proves the ISR before a restart and the minimum ISR, but not the leader. */
  strimziAvailability: 'operatorLog',
  /** `PARTITION_RECORD` proves a partition's whole state, but no offsets or lag. */
  partitionRecord: 'metadataDump',
  /** `PARTITION_CHANGE_RECORD` proves each further state, in order. */
  partitionChangeRecord: 'metadataDump',
  /** A broker's record proves its registration, fencing or shutdown. */
  brokerRecord: 'metadataDump',
  /** `TOPIC_RECORD` gives the name of a topic id. */
  topicRecord: 'metadataDump',
  /** `CONFIG_RECORD` proves that a setting was changed or removed. */
  configRecord: 'metadataDump',
  /** `CLEAR_ELR_RECORD` proves that the ELR was cleared. */
  clearElrRecord: 'metadataDump',
  /** Checkpoint files and dumps of data segments are recognized but not used, because they name no broker. */
  checkpoint: 'replicaFiles',
  /**
   * `KafkaConfig values`, `kafka-configs`, properties, variables and YAML give the minimum ISR, unclean election and
   * the lag limit.
   */
  setting: 'settings',
} as const satisfies Record<string, SourceFamily>;

export type LineForm = keyof typeof FAMILY_OF_FORM;

/** Whether a tool that asks the cluster printed the line, rather than a node when something changed. */
export function isToolRow(form: LineForm): boolean {
  return form === 'describeRow' || form === 'kcatRow' || form === 'tableRow';
}

export interface SourceLine {
  /** The input's name, which is a relative path for a file in a folder or an archive. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  /**
   * The line without colours, unwrapped from JSON or CSV and shortened to `LIMITS.quotedCharacters`. A line that holds
   * settings is reduced to the known ones. Empty once the limit `quotedText` is reached.
   */
  readonly text: string;
  readonly form: LineForm;
  /** The broker or controller that wrote the line, if the line names it. */
  readonly writer: number | null;
  readonly time: number | null;
}

export interface Sourced {
  /** When the first line was written, which can be later than the event. */
  readonly time: number | null;
  /** The first few lines that prove it, in time order. Empty only for a gap. */
  readonly lines: readonly SourceLine[];
  /** How many lines prove it, including those that `lines` leaves out. */
  readonly lineCount: number;
}

/**
 * A period with one leader, leader epoch and ISR. Two states in a row can differ only in what is unknown, such as an
 * epoch. The other fields have the first value that was seen in the period; `detailsChanged` facts give later ones.
 */
export interface PartitionState extends Sourced {
  readonly leader: number | null;
  readonly leaderEpoch: number | null;
  readonly isr: Brokers | null;
  /** Also printed as `version` and `zkVersion`. */
  readonly partitionEpoch: number | null;
  readonly replicas: Brokers | null;
  readonly elr: Brokers | null;
  readonly lastKnownElr: Brokers | null;
  readonly addingReplicas: Brokers | null;
  readonly removingReplicas: Brokers | null;
  readonly offlineReplicas: Brokers | null;
  /** Confluent's observers, which are healthy outside the ISR. */
  readonly observers: Brokers | null;
  /** The leader's high watermark. */
  readonly highWatermark: number | null;
  /** The offsets that each broker printed when it became leader or follower. */
  readonly offsets: readonly ReplicaOffsets[];
  /** True if the election that began this state is marked unclean, false if its record has no such mark. */
  readonly unclean: boolean | null;
  /** The leader before the election that began this state, if its line names another broker. */
  readonly previousLeader: number | null;
  /** Whether the leader marked this ISR `(under-min-isr)`, or rejected a write because of it. */
  readonly underMinIsr: boolean | null;
  /** Only a broker that believed it was the leader reports this state. */
  readonly believed: boolean;
  /** No line has a time of its own, so `time` is that of a line further up. */
  readonly timeInherited: boolean;
  /** An output without a time of its own is the first to show it, so `time` is only the earliest at which it was seen. */
  readonly isSeenLater?: true | undefined;
  /** Neither a time nor an epoch orders this state and the one before it, which may just as well have come later. */
  readonly orderUnknown: boolean;
  /** The topic's minimum ISR was changed, and this state began before the latest value is first seen. */
  readonly predatesMinIsr?: true | undefined;
}

/** A row of describe or kcat output. */
export interface ToolOutput extends Pick<
  PartitionState,
  | 'leader'
  | 'isr'
  | 'replicas'
  | 'elr'
  | 'lastKnownElr'
  | 'addingReplicas'
  | 'offlineReplicas'
  | 'observers'
> {
  /** The time that was printed for the output. */
  readonly takenAt: number | null;
  /** Otherwise that time is local. */
  readonly isUtc: boolean;
  /** Null in a shared incident. */
  readonly source: OutputSource | null;
}

/** Where one run of a tool begins. Ids ascend in reading order. */
export interface OutputSource extends Pick<SourceLine, 'file' | 'line'> {
  readonly id: number;
}

interface ReplicaOffsets {
  readonly broker: number;
  readonly endOffset: number;
  readonly highWatermark: number | null;
}

export interface LaggingReplica {
  readonly broker: number;
  /** Kafka prints -1 for a follower that has not fetched from this leader yet. */
  readonly endOffset: number;
  /** The broker's clock in true UTC, which cannot be compared with the time of a line that has no zone. */
  readonly lastCaughtUpTime: number | null;
}

/** The values that an observation reported. */
export interface Observed {
  readonly leader: number | null;
  readonly leaderEpoch: number | null;
  readonly partitionEpoch: number | null;
  readonly isr: Brokers | null;
}

export type PartitionFactDetails =
  | {
      /** "Shrinking ISR" or "Expanding ISR". The line that answers it is among its lines. */
      readonly kind: 'proposal';
      readonly change: 'shrink' | 'expand';
      readonly broker: number;
      readonly from: Brokers;
      readonly to: Brokers;
      readonly highWatermark: number | null;
      readonly endOffset: number | null;
      readonly outOfSync: readonly LaggingReplica[];
      /** `assumed`: the old synchronous form, after which no failure was logged. `unanswered` proves nothing. */
      readonly answer: 'committed' | 'assumed' | 'rejected' | 'unanswered';
    }
  | {
      /** "Failed to alter partition", or "Cached zkVersion" with the error `STALE_ZK_VERSION`. */
      readonly kind: 'rejectedProposal';
      readonly broker: number;
      readonly change: 'shrink' | 'expand' | null;
      readonly isr: Brokers | null;
      readonly error: string | null;
    }
  | {
      /** Repeats within one state are one fact, and `lineCount` counts them. */
      readonly kind: 'notEnoughReplicas';
      readonly broker: number | null;
      readonly isr: Brokers | null;
      readonly isrSize: number;
      readonly minIsr: number;
      readonly lastTime: number | null;
    }
  | {
      readonly kind: 'truncation';
      /** Only `removed` proves that records were removed. */
      readonly outcome: 'attempted' | 'removed' | 'noEffect' | 'belowHighWatermark';
      readonly broker: number | null;
      /** The leader that the broker follows. */
      readonly leader: number | null;
      readonly offset: number;
      readonly highWatermark: number | null;
      /** The log end offset with which the broker had loaded the log. */
      readonly endOffset?: number | undefined;
    }
  | { readonly kind: 'failedElection'; readonly strategy: string | null }
  | {
      /** Strimzi's operator did not restart this broker yet, because the ISR would become too small. */
      readonly kind: 'restartBlocked';
      readonly broker: number | null;
      readonly minIsr: number | null;
    }
  | {
      /** Something else changed while leader, epoch and ISR stayed. Fields that did not change are null. */
      readonly kind: 'detailsChanged';
      readonly replicas: Brokers | null;
      readonly elr: Brokers | null;
      readonly lastKnownElr: Brokers | null;
      readonly addingReplicas: Brokers | null;
      readonly removingReplicas: Brokers | null;
      readonly offlineReplicas: Brokers | null;
    }
  | {
      /** An observation that gave no state: its epoch was already over, or its writer was no longer the leader. */
      readonly kind: 'stale';
      readonly reason: 'olderLeaderEpoch' | 'olderPartitionEpoch' | 'deposedLeader';
      readonly observed: Observed;
    }
  | {
      /** The epochs between `from` and `to`, both exclusive, appear in no line. */
      readonly kind: 'gap';
      readonly counter: 'leaderEpoch' | 'partitionEpoch';
      readonly from: number;
      readonly to: number;
    }
  | {
      /** Lines that cannot all be true of one partition. Both sides are among its lines. */
      readonly kind: 'contradiction';
      readonly reason:
        | 'twoLeadersInEpoch'
        | 'twoIsrsInPartitionEpoch'
        | 'leaderOutsideIsr'
        | 'isrOutsideReplicas'
        /** After the last state, a follower fetches from `observed.leader`, which that state does not have as its leader. */
        | 'fetchFromOtherLeader';
      readonly observed: Observed;
    }
  | { readonly kind: 'topicDeleted' };

export type PartitionFact = PartitionFactDetails &
  Sourced & {
    /** The index of the latest state when this happened, or -1 before the first. */
    readonly afterState: number;
  };

export interface ReplicaDirectory {
  readonly broker: number;
  /** A path if the input gives one, or else the directory's id. One broker's directories are all of one kind. */
  readonly directory: string;
}

export const NO_DIRECTORIES: readonly ReplicaDirectory[] = [];

export interface PartitionEvidence {
  /** The topic's id if the input has no name for it. */
  readonly topic: string;
  readonly topicId: string | null;
  /** Only from an incident file, which has no ids. */
  readonly hadTopicId?: true | undefined;
  readonly partition: number;
  /** The last list of replicas that was seen. */
  readonly replicas: Brokers | null;
  /** The last known log directory of each replica for which the input gives one, ascending by broker. */
  readonly directories: readonly ReplicaDirectory[];
  /** The states come from a dump of the metadata log, so none is missing between them. */
  readonly fromMetadataDump: boolean;
  readonly states: readonly PartitionState[];
  /** The row of the newest output, or of the one that was given last among those that may be the newest. */
  readonly lastOutput: ToolOutput | null;
  /** The rows that differ from `lastOutput` and may be newer. */
  readonly rivalOutputs: readonly ToolOutput[];
  /** Members of an output's ISR that were down at a time that is not proven to be before it. */
  readonly lateOutages: Brokers;
  /** A line that is not proven to be before `lastOutput` reports trouble, such as a proposed shrink. */
  readonly hasLateTrouble: boolean;
  /** In order, so `afterState` never decreases. */
  readonly facts: readonly PartitionFact[];
  /** How many earlier states were left out because the limit `history` was reached. */
  readonly omittedStates: number;
  /** The values for this topic, which may come from `Evidence.settings`. */
  readonly minIsr: Setting<number> | null;
  readonly uncleanElection: Setting<boolean> | null;
  /** Whether the brokers' version caps min.insync.replicas at the number of replicas; null is unknown. */
  readonly capsMinIsr: boolean | null;
}

/**
 * Where a value was found, from the strongest source to the weakest. `enforced`: a message that applied it. `topic`: the
 * topic's configuration. `dynamic`: a broker or cluster value set at run time. `static`: a file, the environment or
 * "KafkaConfig values".
 */
export type SettingSource = 'enforced' | 'topic' | 'dynamic' | 'static';

export interface Setting<Value> {
  readonly value: Value;
  readonly source: SettingSource;
  /** False if a stronger source that is not in the input could override it, or if brokers disagree. */
  readonly certain: boolean;
  readonly lines: readonly SourceLine[];
}

export interface ClusterSettings {
  /** `min.insync.replicas`, for topics without a value of their own. */
  readonly minIsr: Setting<number> | null;
  /** `unclean.leader.election.enable`, for topics without a value of their own. */
  readonly uncleanElection: Setting<boolean> | null;
  /** `replica.lag.time.max.ms` */
  readonly lagTimeMs: Setting<number> | null;
  /** As printed at startup, such as `3.7.1`. */
  readonly version: Setting<string> | null;
}

export interface BrokerEvent extends Sourced {
  /**
   * `fenced` does not prove a crash. `controlledShutdown` is the start of a planned stop and `stopped` its end.
   * `zkSessionLost` is ZooKeeper's "Broker failure callback". `registered` is the first start that the input shows, which
   * may be a restart too; `restarted` is a later one.
   */
  readonly kind:
    | 'fenced'
    | 'unfenced'
    | 'controlledShutdown'
    | 'stopped'
    | 'zkSessionLost'
    | 'logDirFailed'
    | 'registered'
    | 'restarted';
  readonly broker: number;
  /** For `fenced`: true if the controller logged that the session timed out. */
  readonly sessionExpired: boolean | null;
}

/** Lines that show trouble with a broker, but no decision of the controller. */
export interface Symptom extends Sourced {
  readonly kind: (typeof SYMPTOM_KINDS)[number];
  readonly broker: number;
  /** The follower that could not fetch from the broker, if its line names it. */
  readonly observer: number | null;
  /** The trouble had begun by `from`, and lasted at least until `until`. */
  readonly from: number;
  readonly until: number;
}

export const SYMPTOM_KINDS = [
  // Logged by a follower.
  'noConnection',
  'noResponse',
  'failedFetch',
  // Logged by the broker itself.
  'pause',
  'noZooKeeper',
  'uncleanStart',
  'offlineLogs',
] as const;

export interface BrokerZone {
  readonly broker: number;
  /** The value of `broker.rack`. */
  readonly zone: string;
}

/** The running brokers, as kcat, `kafka-broker-api-versions` or `kafka-cluster list-endpoints` listed them. */
export interface LiveBrokers {
  readonly brokers: Brokers;
  readonly time: number | null;
}

export type SkipReason =
  | 'binary'
  /** Lines longer than `LIMITS.lineCharacters` were skipped, and the rest was read. */
  | 'longLines'
  /** A zstd, xz, bzip2, 7z, RAR or split zip archive, which has to be unpacked first. */
  | 'unsupportedArchive'
  /** A zip or tar file in a bundle, or a gzip file in a gzip file. */
  | 'nestedArchive'
  /** A zip file from a pipe or a gzip file that is larger than `LIMITS.heldZipBytes`. */
  | 'largeZipStream'
  /** A member of a zip file that needs a password. */
  | 'encrypted'
  /** A member of a zip file that is neither stored nor deflated, or a sparse member of a tar file. */
  | 'unsupportedMethod'
  /** A symbolic link in a bundle to a file that is not in the bundle. */
  | 'brokenLink'
  /** The bundle has more than `LIMITS.bundleEntries`. Those before the limit were read. */
  | 'tooManyMembers'
  /** It expands past `LIMITS.expansion`. The part before that was read. */
  | 'expandsTooFar'
  /** The archive is truncated or corrupt. What could be unpacked was read. */
  | 'damagedArchive'
  | 'unreadable';

export interface SkippedInput {
  readonly file: string;
  readonly reason: SkipReason;
}

/**
 * `observations` and `partitions`: later lines, or lines about further partitions, were ignored. `history`: partitions
 * keep only their latest states and facts. `quotedText`: later lines have a file and a number, but no text.
 * `brokerEvents`: later events were ignored. `dumpPeriod`: logs show states that a partition's metadata dump lacks.
 * `brokers`: the input names too many, so later lines about partitions, or a list of live brokers, were ignored.
 */
export type Limit =
  | 'observations'
  | 'partitions'
  | 'brokers'
  | 'history'
  | 'quotedText'
  | 'brokerEvents'
  | 'dumpPeriod';

export const DOUBT_KINDS = [
  /** An output has fewer rows than its header announces. */
  'missingPartitions',
  /** With a count if a tool lists them. Without one, only a known message names the topic. */
  'missingTopics',
  /** Rows without a header, as a filter prints them. */
  'noHeader',
  /** The command above the output selects topics or partitions. */
  'filtered',
  /** An output that may be newer covers only some of the topics. */
  'partlyOutdated',
  /** Some log line, understood or not, is not proven older than the output. */
  'laterLogs',
  /** The output may not reflect a command or a status line of the terminal session. */
  'possibleChange',
  /** An error or an alert without a time. */
  'knownMessage',
  /** An unrecognized line may show that the output is outdated or incomplete. */
  'unknownLine',
  /** One topic name has several ids. */
  'severalIds',
  'failedDirectory',
  'toolFailed',
  'emptyFile',
  'damagedLines',
  'unreadInput',
  /** An incident holds only some of the partitions that were read. */
  'partlyShared',
  /** An incident does not say what its input lacked. */
  'unchecked',
] as const;

/** A reason why the input may not show the whole cluster. */
export interface Doubt {
  readonly kind: (typeof DOUBT_KINDS)[number];
  readonly topic?: string | undefined;
  readonly absent?: number | undefined;
  readonly expected?: number | undefined;
  /** Rows that are there, but cannot be read. */
  readonly cutOff?: number | undefined;
  /** The line that raises the doubt. A shared incident leaves it out. */
  readonly position?: Pick<SourceLine, 'file' | 'line'> | undefined;
}

/** What is wrong with a line about replication. All but `mayBeCut` put the restart advice in doubt. */
export type Damage =
  | 'cutOff'
  | 'wrapped'
  | 'truncated'
  | 'noPartitionNumber'
  | 'noBroker'
  | 'mayBeCut';

/** A line for display, without the values of settings. */
export type ShownLine = Pick<SourceLine, 'file' | 'line' | 'text'>;

export interface DamagedLines {
  readonly damage: Damage;
  readonly count: number;
  readonly first: ShownLine;
}

/** What the user knows about outputs that no time orders: the oldest was given first, or these ids, the newest first. */
export type OutputOrder = 'asGiven' | readonly number[];

/** Everything but the partitions. */
export interface ClusterEvidence {
  /** In time order. Reports of one event by several sources are merged. */
  readonly brokerEvents: readonly BrokerEvent[];
  /** In the order in which they began. */
  readonly symptoms: readonly Symptom[];
  readonly liveBrokers: readonly LiveBrokers[];
  /** Ascending by broker. A broker whose zone the input does not give, or gives ambiguously, is left out. */
  readonly zones: readonly BrokerZone[];
  /** The log directories that `kafka-log-dirs` lists with an error. */
  readonly failedDirectories: readonly ReplicaDirectory[];
  readonly settings: ClusterSettings;
  /** Null if no line tells, or if lines of both kinds appear. */
  readonly mode: 'kraft' | 'zookeeper' | null;
  readonly families: readonly SourceFamily[];
  readonly files: number;
  /** Blank lines count as neither. */
  readonly recognisedLines: number;
  readonly unrecognisedLines: number;
  /** The first few of each file. */
  readonly unrecognisedSample: readonly ShownLine[];
  readonly damaged: readonly DamagedLines[];
  readonly doubts: readonly Doubt[];
  /** The lines with a known message. A shared incident has none. */
  readonly knownLines: readonly KnownLines[];
  readonly skipped: readonly SkippedInput[];
  readonly limitsReached: readonly Limit[];
}

export interface Evidence extends ClusterEvidence {
  /** The partitions that have a state, sorted by topic and number. */
  readonly partitions: readonly PartitionEvidence[];
  /** Partitions with facts but no state, such as a truncation alone. */
  readonly statelessPartitions: readonly PartitionEvidence[];
  /** Of both kinds. */
  readonly partitionCount: number;
}

export function evidenceOf(cluster: ClusterEvidence, all: readonly PartitionEvidence[]): Evidence {
  return {
    ...cluster,
    partitions: all.filter(({ states }) => states.length > 0),
    statelessPartitions: all.filter(({ states }) => states.length === 0),
    partitionCount: all.length,
  };
}
