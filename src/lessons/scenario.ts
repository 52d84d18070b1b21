import type { Command } from '#core/command';
import type { SimulationEvent } from '#core/event';
import type { BrokerId, LeaderEpoch, Offset } from '#core/ids';
import type { ErrorCode } from '#core/error-codes';
import type { Internal } from '#core/internals';
import type { RecordValue } from '#core/log';
import type { ClusterConfig } from '#core/model';
import type { ScoreCount } from '#core/scoreboard';
import type { NamedSubject, WithheldTopic } from '#core/subject';
import type { ProduceStatus } from '#core/view';
import type { MisconceptionId } from './misconception-ids';
import type { Situation } from './situations';
import type { TryIt } from './try-it/try-it';

/** The chapters. Every scenario belongs to one. */
export const CHAPTERS = [
  'Templates',
  'The course',
  'MiniKafka: ISR and fencing',
  'Overview',
  'Committing records',
  'Leaving the ISR',
  'Rejoining the ISR',
  'Leader failover',
  'Losing every in-sync replica',
  'Producer guarantees',
  'Bugs fixed in earlier Kafka releases',
  'Counterexamples found by random testing',
  'Clients, reassignment and retention',
  'My lessons',
] as const;

export type Chapter = (typeof CHAPTERS)[number];

/** What a scenario assumes: the first lessons of the course, the whole course, or knowledge of Kafka's internals. */
export type Level = 'beginner' | 'intermediate' | 'advanced';

/** What a lesson is taken from. */
export type Source =
  /** A real incident, with the report that is linked. */
  | { readonly of: 'case'; readonly title: string; readonly href: string }
  /** A run of a real cluster that the oracle replays, for example `named/lag-idle` or `clients/acks1-loss`. */
  | { readonly of: 'recording'; readonly run: string }
  /** A Kafka improvement proposal or issue, for example `KIP-966` or `KAFKA-19522`. */
  | { readonly of: 'proposal'; readonly id: string };

/**
 * A lesson: a configuration, commands, and captions at its beats ({@link LessonStep}). What it expects is checked when it runs; the
 * right answers of its questions are computed by the model and never written down. `Label` is the set of its
 * beat labels, inferred from the beats alone, so that a check after an unknown label does not compile. A new field
 * also needs its schema in lesson-schema.ts.
 */
export interface Scenario<Label extends string = string> {
  /** Kebab-case, stable: links name it. */
  readonly id: string;
  /** Place in its chapter, for example `6.1` or `K2.1`. A lesson of the course has a plain number, such as `4`. */
  readonly number: string;
  readonly chapter: Chapter;
  readonly title: string;
  /** One sentence: what one will see. */
  readonly summary: string;
  /** What the scenario assumes of the reader. */
  readonly level?: Level;
  /** Symptoms and terms that people would search for and that its texts do not contain, such as "data loss". */
  readonly keywords?: readonly string[];
  /** The model that runs it. A file may leave it out, as in a run file. */
  readonly modelId: string;
  /** What it is taken from: incidents, recorded runs, proposals. */
  readonly sources?: readonly Source[];
  /** The internals that its texts mention. The stage shows them at the Basic level too. */
  readonly internals?: readonly Internal[];
  /** The marks that stay off the stage until a step names them in its subject. */
  readonly withholds?: readonly WithheldTopic[];
  /** The situations that it demonstrates. */
  readonly covers?: readonly Situation[];
  /** The configuration of the cluster. In a file, it has the defaults of a run file. */
  readonly config: ClusterConfig;
  /** The label of the step that a URL without a position shows. From Learn, a scenario opens at its start. */
  readonly opensAt: NoInfer<Label>;
  /** The caption of the first frame. */
  readonly start: LessonStep<Label>;
  /** The commands, each with its caption and its question. */
  readonly steps: readonly ScenarioStep<Label>[];
  /** Captions and questions whose command was removed in the editor. They are kept, but not played. */
  readonly unplaced?: readonly Omit<ScenarioStep, 'command'>[];
  /** The commands of the author's run that followed the last step. They are kept for the editor, but not played. */
  readonly afterEnd?: readonly Command[];
  /** A slider that follows the last step. */
  readonly tryIt?: TryIt;
  /** The takeaway and the challenge that follow the last step. */
  readonly conclusion?: Conclusion<NoInfer<Label>>;
  /** What must be true after a step. `after` is the label of that step. */
  readonly checks: readonly Check<NoInfer<Label>>[];
  /**
   * The invariants that it violates on purpose, each with the label of the step that first does. No other may be
   * violated.
   */
  readonly breaks: readonly ExpectedBreak<NoInfer<Label>>[];
}

/** What follows the last step of a lesson. */
export interface Conclusion<Label extends string = string> {
  readonly takeaway: string;
  /** Absent: the lesson ends on its takeaway. */
  readonly challenge?: Challenge<Label>;
  /** The ids of scenarios that go deeper. */
  readonly related: readonly string[];
}

/** A task that the learner solves on the stage, in a branch of the lesson. */
export interface Challenge<Label extends string = string> {
  readonly task: string;
  /** The whole solution. The hint button shows it after a nudge. */
  readonly hint: string;
  /** Why the solution worked. Every solution gets it, so it says of the run only what the goal proves. */
  readonly success: string;
  /** The step that the learner starts from. Absent: the last one. */
  readonly from?: Label;
  /** When the learner runs the clock, it runs until the cluster has settled, but at most this long unless only time is missing. */
  readonly waitMs: number;
  /** What must happen, in this order. */
  readonly goal: readonly Milestone[];
  /**
   * Moves that reach the goal, by which the learner's are judged. The editor and `isrscope run` report it if they fail. With
   * a solution, the learner also sees the goal in words.
   */
  readonly solution?: readonly Command[];
  /** Counts that must stay at 0 from the start. An attempt in which one rises, however briefly, has failed. */
  readonly avoid?: readonly PartitionCount[];
}

/** What can be counted over all partitions, as the controller has registered them. */
export const PARTITION_COUNTS = [
  /** Partitions whose ISR lacks a replica that is not being added, with or without a leader. */
  'underReplicatedPartitions',
  /** Partitions with a leader and an ISR below min.insync.replicas. */
  'underMinIsrPartitions',
  /** Partitions without a leader. */
  'offlinePartitions',
  /** Partitions that are not led by their preferred leader, including offline ones. */
  'imbalancedPartitions',
] as const;

export type PartitionCount = (typeof PARTITION_COUNTS)[number];

/** In a run with several partitions, the one that is meant, such as `orders-0`. */
interface InPartition {
  readonly partition?: string;
}

/**
 * Part of a goal. All but `event` and `removedByLeader` are tested only when the clock stops, so a state that passes by
 * itself does not count. Without a partition, those two accept any, and the others mean the first.
 */
export type Milestone =
  /** `expect` holds. */
  | { readonly of: 'state'; readonly expect: Expectation<never> }
  /** The broker has completed a controlled shutdown. */
  | { readonly of: 'shutDown'; readonly broker: BrokerId }
  | (PartitionMilestone & InPartition);

type PartitionMilestone =
  /** An event that has all of these fields. */
  | { readonly of: 'event'; readonly event: Partial<SimulationEvent> }
  /** The broker is at least this many records behind the leader. */
  | { readonly of: 'lag'; readonly broker: BrokerId; readonly records: number }
  /** The broker is outside the ISR although its process is up. */
  | { readonly of: 'outOfSync'; readonly broker: BrokerId }
  /** The controller accepts the leader's proposal to remove the broker from the ISR. */
  | { readonly of: 'removedByLeader'; readonly broker: BrokerId }
  /** The broker is in the ISR. */
  | { readonly of: 'inSync'; readonly broker: BrokerId }
  /** A write with acks=all waits at a broker for its commit. */
  | { readonly of: 'writeWaits' }
  /** The ISR has at least this many members, and keeps them until the next milestone. */
  | { readonly of: 'isrSize'; readonly members: number }
  /** The broker runs and thinks that it leads, although the controller has replaced it. */
  | { readonly of: 'deposed'; readonly broker: BrokerId };

/**
 * A step of a lesson: a named moment with a caption. URLs, files and embed messages call it a **beat**, and so does the
 * code, where a plain `step` is one command of a run with its frames.
 */
export interface LessonStep<Label extends string = string> {
  /** Identifies the step in URLs and files, so it never changes. It is unique, and is not only digits. */
  readonly label: Label;
  /** What people read in the list of steps and on the timeline. The built-in ones have at most 28 characters. */
  readonly name?: string;
  /** The caption. The built-in ones have a headline of at most 16 words, then at most 30 words of explanation. */
  readonly text: string;
  /** What its picture is about. Absent: that follows from its events. */
  readonly subject?: NamedSubject;
}

/** One command. A question is asked before it runs and answered by what it does. */
interface ScenarioStep<Label extends string = string> {
  /** A command of the model. */
  readonly command: Command;
  /** A caption at the end of the command. */
  readonly beat?: LessonStep<Label>;
  /** Asked before the command runs. */
  readonly question?: Question<NoInfer<Label>>;
}

/** Asked before its step; the choice whose `answer` equals the probed value after the step is right. */
export interface Question<Label extends string = string> {
  readonly ask: string;
  /** The misconception it is about. */
  readonly corrects?: MisconceptionId;
  /** The value that the model computes after the command. The choice with that `answer` is right. */
  readonly about: Probe<Label>;
  /**
   * After a wrong guess, the learner reads its `feedback`, which is a whole sentence. Without one, `ifOnly` is the false
   * assumption behind the choice, as a plain clause that follows “Your guess assumes that”.
   */
  readonly choices: readonly Choice[];
}

/** `ifOnly` is shown when this choice is chosen and wrong, after what really happens. */
interface Choice {
  readonly answer: ProbeValue;
  readonly ifOnly?: string;
  readonly feedback?: string;
}

/** Something that can be read off a step. */
export type Probe<Label extends string = string> =
  | (PartitionProbe<Label> & InPartition)
  | { readonly of: PartitionCount }
  /** How many partitions this broker leads. */
  | { readonly of: 'leaderCount'; readonly broker: BrokerId }
  /** The name of the partition that a producer chose for the record with this value, or `none`. */
  | { readonly of: 'recordPartition'; readonly value: string };

/** Without `partition`, such as `orders-0`, a question reads the state of the first partition and the events of all. */
type PartitionProbe<Label extends string> =
  | { readonly of: 'isr' }
  | { readonly of: 'highWatermark' }
  /** What this replica itself knows of the high watermark. */
  | { readonly of: 'replicaHighWatermark'; readonly broker: BrokerId }
  | { readonly of: 'leader' }
  | { readonly of: 'leaderEpoch' }
  | { readonly of: 'partitionEpoch' }
  | { readonly of: 'elr' }
  | { readonly of: 'logEndOffset'; readonly broker: BrokerId }
  /** How the step's own command ended: an error name, `acknowledged`, `waiting`, or `done` (also for acks=0). */
  | { readonly of: 'outcome' }
  /** The error or else the status of the produce request that the step `sentAt` sent. */
  | { readonly of: 'request'; readonly sentAt: Label }
  /** The response that a client got during this step, to the request that the step `sentAt` sent. */
  | { readonly of: 'answer'; readonly sentAt: Label }
  /** Like `answer`, for the newest produce request. */
  | { readonly of: 'produceResponse' }
  /** The first error in the step's responses of this kind between nodes, or `none`. */
  | { readonly of: 'error'; readonly in: 'AlterPartitionAnswered' | 'FetchAnswered' }
  /** The first response that is in flight to a producer after the step, named as for `answer`. */
  | { readonly of: 'reply' }
  /** The first offset of the batch that the step `sentAt` sent, or `none` if nothing was appended. */
  | { readonly of: 'offset'; readonly sentAt: Label }
  /** The whole log of a broker, as values. */
  | { readonly of: 'values'; readonly broker: BrokerId }
  /** What the callback got for one of a producer's newest records: `acknowledged`, `pending` or a Java exception. */
  | { readonly of: 'callback'; readonly value: string }
  /** The offset in that callback; `none` without an acknowledgement. */
  | { readonly of: 'callbackOffset'; readonly value: string }
  /** The first offset that a broker still has. */
  | { readonly of: 'logStartOffset'; readonly broker: BrokerId }
  /** Values that reads and polls returned during the step. */
  | { readonly of: 'readValues' };

/** A probed value: a set of brokers, an offset, a broker, an outcome or a list of values. */
export type ProbeValue = number | string | readonly (number | string)[];

/** An invariant that is meant to break first at this beat (at one of its frames). */
interface ExpectedBreak<Label extends string = string> {
  readonly invariant: string;
  readonly at: Label;
}

/** What must be true after the beat; only the fields given are checked. */
interface Check<Label extends string = string> {
  readonly after: Label;
  readonly expect: Expectation<Label>;
}

/** How a produce request of an earlier step stands. */
export type RequestStatus = ProduceStatus | ErrorCode;

/** What must be true in one frame. With several partitions, a field outside `partitions` concerns the first. */
export interface Expectation<Label extends string = string> extends PartitionExpectation<Label> {
  /** By the partition's name. */
  readonly partitions?: Readonly<Record<string, PartitionExpectation<Label>>>;
  readonly counts?: Partial<Readonly<Record<PartitionCount, number>>>;
  /** How many partitions each broker leads. */
  readonly leaderCounts?: Readonly<Record<BrokerId, number>>;
}

interface PartitionExpectation<Label extends string> {
  readonly isr?: readonly BrokerId[];
  readonly highWatermark?: Offset;
  /** Null: nobody leads. */
  readonly leader?: BrokerId | null;
  readonly leaderEpoch?: LeaderEpoch;
  readonly logEndOffset?: Readonly<Record<BrokerId, Offset>>;
  /** Whole logs as values. */
  readonly values?: Readonly<Record<BrokerId, readonly RecordValue[]>>;
  /** How the step's own command ended: an error name, `acknowledged`, `waiting` or `done`. */
  readonly outcome?: ErrorCode | 'acknowledged' | 'waiting' | 'done';
  /** Values that reads and polls returned during the step. */
  readonly readValues?: readonly RecordValue[];
  /** How many produce requests have each status. */
  readonly promises?: Partial<Readonly<Record<ProduceStatus, number>>>;
  /** The status of each request, by the label of the step that sent it. */
  readonly requests?: Partial<Readonly<Record<Label, RequestStatus>>>;
  /** The first offset of each batch, by the label of the step that sent it; null: nothing was appended. */
  readonly offsets?: Partial<Readonly<Record<Label, Offset | null>>>;
  /** The responses that clients got during the step, by the label of the step that sent the request. */
  readonly answers?: Partial<Readonly<Record<Label, ProbeValue>>>;
  /**
   * What the callbacks got, by the value of one of a producer's newest records: `acknowledged`, `pending` or a Java
   * exception.
   */
  readonly callbacks?: Readonly<Record<string, string>>;
  /** Counts of the scoreboard. */
  readonly scoreboard?: Partial<Readonly<Record<ScoreCount, number>>>;
  /** The next offset that each consumer reads, by its name; null: it has no position. */
  readonly positions?: Readonly<Record<string, Offset | null>>;
  /** The follower that each consumer reads from, by the consumer's name; null: it reads from the leader. */
  readonly readReplicas?: Readonly<Record<string, BrokerId | null>>;
  /** The brokers with a replica, ascending. A reassignment in progress has both the old and the new ones. */
  readonly replicas?: readonly BrokerId[];
  /** Whether a replication throttle is set on the partition. */
  readonly throttled?: boolean;
  readonly logStartOffset?: Readonly<Record<BrokerId, Offset>>;
  readonly partitionEpoch?: number;
  readonly elr?: readonly BrokerId[];
  /** Null: there is none. */
  readonly lastKnownLeader?: BrokerId | null;
  /** The controller's leader recovery state. */
  readonly recovering?: boolean;
  /** The leader's maximal ISR; null if it is the committed one. */
  readonly maximalIsr?: readonly BrokerId[] | null;
  /** What each replica itself knows of the high watermark. */
  readonly highWatermarks?: Readonly<Record<BrokerId, Offset>>;
  /** What each broker itself believes of leader and ISR: it learns of them later than the controller. */
  readonly beliefs?: Readonly<Record<BrokerId, Belief>>;
  /** Brokers that the controller holds fenced, ascending. */
  readonly fenced?: readonly BrokerId[];
  /** Kinds of messages, at least one of each on its way. */
  readonly inFlight?: readonly string[];
}

/** What one broker believes. */
export interface Belief {
  readonly leader?: BrokerId | null;
  /** The committed ISR it counts with while it leads. */
  readonly isr?: readonly BrokerId[];
}

/** The labels of a scenario's beats. */
export type LabelOf<Of> = Of extends Scenario<infer Label> ? Label : never;

/** Gives a scenario its label type, so that checks and breaks may name its beats only. */
export function defineScenario<const Label extends string>(
  scenario: Scenario<Label>,
): Scenario<Label> {
  return scenario;
}

/** The marks that a lesson can list in `withholds`. */
export const WITHHOLDABLE: readonly WithheldTopic[] = [
  'isr',
  'minIsr',
  'highWatermark',
  'uncommitted',
];
