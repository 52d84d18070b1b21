/** The last known state of every partition, without its history or its lines. Plain data that a worker can post. */
import type { PartitionHistory } from '../history/changes';
import {
  NO_BROKERS,
  NO_LEADER,
  type Brokers,
  type OutputSource,
  type PartitionEvidence,
  type PartitionState,
  type ToolOutput,
} from '../evidence';
import {
  isBelowMinIsr,
  mayRejectEveryWrite,
  missingFromIsr,
  partitionName,
  without,
  type PartitionId,
} from '../explain/partition';
import { isImpossible, presentOf } from '../explain/present';
import { isOutputOutdated } from './outdated-output';
import { reassignmentOf, type Reassignment } from './reassignment';

const NO_STATES: readonly LastState[] = [];

export interface LastState extends Pick<
  PartitionState,
  'leader' | 'isr' | 'replicas' | 'elr' | 'lastKnownElr' | 'offlineReplicas'
> {
  /** The replicas that should be in the ISR and are not. Without a list of replicas, the presumed ones count. */
  readonly missing: Brokers;
  readonly isBelowMinIsr: boolean;
}

/** Its own fields are the worst of the states that may be the latest, unless it is `outdated`. */
export interface LayoutPartition
  extends LastState, PartitionId, Pick<PartitionEvidence, 'minIsr' | 'directories'> {
  /** The other states that may be the latest. */
  readonly others: readonly LastState[];
}

/** An output that may be the newest, with one of the rows on which it disagrees with another. */
export interface RivalRow extends PartitionId, Pick<ToolOutput, 'leader' | 'isr'> {
  readonly source: OutputSource;
  /** Null unless the outputs disagree on the replicas. */
  readonly replicas: Brokers | null;
}

export interface Layout {
  /** Those that have a state and are not deleted. */
  readonly partitions: readonly LayoutPartition[];
  /** The oldest of the partitions' last outputs. Null without describe or kcat output. */
  readonly oldestOutput: Pick<ToolOutput, 'takenAt' | 'isUtc'> | null;
  /** Members of an output's ISR that were down at a time that is not proven to be before it. */
  readonly lateOutages: Brokers;
  /** The history ends with a state that no output shows. */
  readonly disputed: readonly PartitionId[];
  /** Those of them whose logs go on after the output, and which therefore have the logs' last state. */
  readonly outdated: readonly PartitionId[];
  /** Outputs that may each be the newest disagree. */
  readonly contested: readonly PartitionId[];
  readonly rivalRows: readonly RivalRow[];
  /** A line that may be newer than the output reports trouble. */
  readonly troubled: readonly PartitionId[];
  /** After their last state, a follower fetches from a broker that this state does not have as the leader. */
  readonly fetchedElsewhere: readonly PartitionId[];
  /** Kafka cannot have committed the state that an output shows. */
  readonly impossible: readonly PartitionId[];
  readonly notDescribed: readonly PartitionId[];
  /** The logs end with their deletion. One that an output still has is disputed, and stays in `partitions`. */
  readonly deleted: readonly PartitionId[];
  /** No line shows them without a leader, but every broker of their last ISR left, and none is logged as back. */
  readonly presumedOffline: readonly PartitionId[];
  /** Their minimum exceeds their replicas, and the input does not show whether this Kafka caps it. */
  readonly mayRejectWrites: readonly PartitionId[];
  readonly reassignments: readonly Reassignment[];
  /** The topics that the input knows only by their ids. */
  readonly unnamedTopics: readonly string[];
  /** Some partition has a topic id or an ELR, which no Kafka before 2.8 prints. */
  readonly isFromRecentKafka: boolean;
}

/** The layout's lists that can name every partition. */
export type IdList = {
  [Name in keyof Layout]: PartitionId[] extends Layout[Name] ? Name : never;
}[keyof Layout];

/** One value for each {@link IdList}. */
export function byIdList<Value>(valueOf: (name: IdList) => Value): Record<IdList, Value> {
  return {
    disputed: valueOf('disputed'),
    outdated: valueOf('outdated'),
    contested: valueOf('contested'),
    troubled: valueOf('troubled'),
    impossible: valueOf('impossible'),
    fetchedElsewhere: valueOf('fetchedElsewhere'),
    notDescribed: valueOf('notDescribed'),
    deleted: valueOf('deleted'),
    presumedOffline: valueOf('presumedOffline'),
    mayRejectWrites: valueOf('mayRejectWrites'),
  };
}

/** Takes the layout's partitions in their order. */
export interface PartitionSink {
  push(partition: LayoutPartition): unknown;
}

export class LayoutBuilder {
  private readonly lists = byIdList((): PartitionId[] => []);
  private readonly reassignments: Reassignment[] = [];
  private readonly lateOutages = new Set<number>();
  private readonly rivalRows = new Map<number, RivalRow>();
  private readonly unnamedTopics = new Set<string>();
  private oldestOutput: ToolOutput | null = null;
  private isFromRecentKafka = false;

  constructor(private readonly partitions: PartitionSink) {}

  add(evidence: PartitionEvidence, history: PartitionHistory): void {
    const { awaited, mayHaveRecovered, assignments } = history;
    const { output, rivals, last, worst, isDisputed } = presentOf(evidence);
    const { topic, partition, lastOutput } = evidence;
    const isOutdated = isDisputed && rivals.length === 0 && isOutputOutdated(evidence);
    const shown = isOutdated ? last : (worst ?? output);
    const isPresumed =
      awaited !== null && last !== null && shown !== null && shown.leader !== NO_LEADER;
    const isUnknown =
      mayHaveRecovered && shown !== null && output === null && shown.leader !== NO_LEADER;
    const inferred = isUnknown ? { ...shown, isr: null, underMinIsr: null } : shown;
    const main = isPresumed ? { ...shown, leader: NO_LEADER, isr: [awaited], elr: null } : inferred;
    const added =
      main === null
        ? null
        : partitionOf(evidence, assignments.last, main, [output, ...rivals, last]);
    // Not `added`, which a sink that packs it must be able to free.
    const id = { topic, partition };

    if (topic === evidence.topicId) this.unnamedTopics.add(topic);
    this.isFromRecentKafka ||=
      (evidence.topicId ?? evidence.hadTopicId ?? shown?.elr ?? null) !== null;
    for (const broker of evidence.lateOutages) this.lateOutages.add(broker);
    const reassignment = reassignmentOf(evidence);
    if (reassignment !== null) this.reassignments.push(reassignment);
    if (isOutdated) this.lists.outdated.push(id);
    if (isPresumed) this.lists.presumedOffline.push(id);
    if (main !== null && mayRejectEveryWrite(main, evidence)) this.lists.mayRejectWrites.push(id);
    if (isDisputed || (isPresumed && output !== null)) this.lists.disputed.push(id);
    const lastFact = evidence.facts.at(-1);
    if (lastFact?.kind === 'contradiction' && lastFact.reason === 'fetchFromOtherLeader')
      this.lists.fetchedElsewhere.push(id);
    const isDeleted = lastFact?.kind === 'topicDeleted';
    if (isDeleted && last === null) this.lists.deleted.push(id);
    if (output === null) {
      if (!isDeleted) this.lists.notDescribed.push(id);
    } else if ([output, ...rivals].some(isImpossible)) this.lists.impossible.push(id);
    else if (evidence.hasLateTrouble) this.lists.troubled.push(id);
    if (lastOutput !== null) {
      const oldest = this.oldestOutput;
      if (oldest === null || (lastOutput.takenAt ?? 0) < (oldest.takenAt ?? 0))
        this.oldestOutput = lastOutput;
      if (rivals.length > 0) this.addRivals(id, [lastOutput, ...evidence.rivalOutputs]);
    }
    if (added !== null) this.partitions.push(added);
  }

  finish(): Omit<Layout, 'partitions'> {
    return {
      oldestOutput: this.oldestOutput,
      lateOutages: [...this.lateOutages].sort((one, other) => one - other),
      rivalRows: [...this.rivalRows.values()].sort((one, other) => one.source.id - other.source.id),
      reassignments: this.reassignments,
      unnamedTopics: [...this.unnamedTopics],
      isFromRecentKafka: this.isFromRecentKafka,
      ...this.lists,
    };
  }

  private addRivals(id: PartitionId, outputs: readonly ToolOutput[]): void {
    this.lists.contested.push(id);
    if (outputs.every(({ source }) => source === null || this.rivalRows.has(source.id))) return;
    const { topic, partition } = id;
    const isSame = new Set(outputs.map(({ replicas }) => replicas?.join())).size === 1;
    for (const { source, leader, isr, replicas } of outputs) {
      if (source === null) continue;
      const row = { topic, partition, source, leader, isr, replicas: isSame ? null : replicas };
      this.rivalRows.set(source.id, row);
    }
  }
}

/** The partitions that lack a leader or a replica, and that no output has. They may have recovered, or have been deleted. */
export function troubledOnlyInLogs({
  partitions,
  notDescribed,
  oldestOutput,
}: Layout): LayoutPartition[] {
  if (oldestOutput === null || notDescribed.length === 0) return [];
  const names = new Set(notDescribed.map(partitionName));
  return partitions.filter(
    (each) =>
      (each.leader === NO_LEADER || each.missing.length > 0) && names.has(partitionName(each)),
  );
}

/** The partitions that the logs show as deleted, and that an output still has. */
export function deletedButDescribed({ deleted, disputed }: Layout): PartitionId[] {
  if (deleted.length === 0) return [];
  const names = new Set(deleted.map(partitionName));
  return disputed.filter((each) => names.has(partitionName(each)));
}

/** Whether the state says who is in sync. */
export function isJudgeable({ leader, isr }: Pick<LastState, 'leader' | 'isr'>): boolean {
  return isr !== null || leader === NO_LEADER;
}

/** The replicas, or without a list of them, the brokers that are known to hold one. */
export function holdersOf({ replicas, isr, leader, missing }: LastState): Brokers {
  return (
    replicas ?? [...(isr ?? (leader === null || leader === NO_LEADER ? [] : [leader])), ...missing]
  );
}

/** The brokers for which the election of a partition without a leader waits. */
export function awaitedBy({ replicas, isr, elr, lastKnownElr }: LastState): Brokers {
  const candidates = replicas?.length === 1 ? replicas : [...(isr ?? []), ...(elr ?? [])];
  return candidates.length > 0 ? candidates : (lastKnownElr ?? []);
}

function partitionOf(
  evidence: PartitionEvidence,
  presumedReplicas: Brokers,
  main: PartitionState,
  candidates: readonly (PartitionState | null)[],
): LayoutPartition {
  const { topic, partition, minIsr, directories } = evidence;
  const others = candidates
    .filter((state, at) => state !== main && candidates.indexOf(state) === at)
    .filter((state): state is PartitionState => state !== null && isJudgeable(state))
    .map((state) => lastStateOf(state, evidence, presumedReplicas));
  // Spelled out, because an object that is built by spreading takes much more memory.
  const { leader, isr, replicas, elr, lastKnownElr, offlineReplicas, missing, isBelowMinIsr } =
    lastStateOf(main, evidence, presumedReplicas);
  return {
    topic,
    partition,
    minIsr,
    directories,
    leader,
    isr,
    replicas,
    elr,
    lastKnownElr,
    offlineReplicas,
    missing,
    isBelowMinIsr,
    others: others.length === 0 ? NO_STATES : fitted(others),
  };
}

/** An array that has grown, as by `filter`, has room for 17 items. A copy has none to spare. */
function fitted<Item>(items: readonly Item[]): Item[] {
  return items.slice();
}

function lastStateOf(
  state: PartitionState,
  evidence: PartitionEvidence,
  presumedReplicas: Brokers,
): LastState {
  const { leader, isr, replicas, elr, lastKnownElr, offlineReplicas } = state;
  const missing = replicas === null ? without(presumedReplicas, isr) : missingFromIsr(state);
  return {
    leader,
    isr,
    replicas,
    elr,
    lastKnownElr,
    offlineReplicas,
    missing: missing.length === 0 ? NO_BROKERS : fitted(missing),
    isBelowMinIsr: isBelowMinIsr(state, evidence) === true,
  };
}
