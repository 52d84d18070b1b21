import type { Capabilities } from '#core/capabilities';
import type { Internal } from '#core/internals';
import type { Command, CommandType } from '#core/command';
import type { SimulationEvent } from '#core/event';
import type { History } from '#core/history';
import type { BrokerId, FrameIndex, Ms, Offset, CommandNumber } from '#core/ids';
import type { ClusterConfig, Explanation } from '#core/model';
import type { MetGoals } from '#core/sandbox-goal';
import type { FrameView } from '#core/view';
import type { GradedQuestion } from '#lessons/grading';
import type { Source } from '#lessons/scenario';
import type { Language } from '#i18n/languages';
import type { StepKind } from '#engine/story/step';
import type { Hurry, Transition } from '#engine/playback/transition';
import type { ProduceWindow } from '#engine/window';
import type { MetricTotals } from '#core/metric';
import type { FrameGroup } from '#engine/partitions/frame-group';
import type { Probe } from '#lessons/scenario';
import type { ConclusionInfo } from './challenge';
import type { LiveTopic, WholeCluster } from './cluster';
import type { Failure } from './failure';
import type { RunFaults } from './faults';
import type { MetricTile, Staging, Subject } from './subject';
import type { TryItInfo } from './try-it';
import type { Importance } from '#engine/importance';

export type { ComparisonSummary } from '#lessons/comparison';
export type { Source } from '#lessons/scenario';
export type { LiveMoment } from '#engine/live';
export type { Mark } from '#engine/mark';
export type { Gap, Overview } from '#engine/overview';
export type { SpaceTime } from '#engine/space-time';

/** The data that responses carry. This file holds only types. */

/** Frames `from` (inclusive) to `to` (exclusive). The range is clamped to the run. */
export interface FrameRange {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

export interface FramesParams extends FrameRange {
  /** How many offsets of each log to include. */
  readonly columns: number;
  /** The first offset to include; by default the window shows the end of the logs. */
  readonly heldAt?: Offset | undefined;
  /** The JMX names of the metrics that the user has pinned to the stage. */
  readonly pinnedMetrics?: readonly string[];
}

/** Describes a new run: an empty one, or the commands of a scenario or of an open run with another configuration. */
export interface NewRunOptions {
  readonly title: string;
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly scenarioId: string | null;
  /** Copies the commands of the open run `runId`, and puts the playhead at the command of this frame. */
  readonly copyAt?: FrameIndex;
  readonly runId?: string;
  /** Stores nothing until the user gives a command or starts a branch. */
  readonly ephemeral?: boolean;
}

/** The state of an open run at one moment. */
export interface RunSnapshot {
  readonly run: RunInfo;
  /** Increases with every snapshot that a worker takes, so that the page can discard an outdated one. */
  readonly revision: number;
}

/**
 * The response to every request that opens or changes a run. Each such response adds one reference to the run, and
 * `closeRun` releases one. The run stays in memory, and keeps its Web Lock, until its last reference is released.
 */
export interface Opened extends RunSnapshot {
  readonly type: 'opened';
  readonly frame: FrameIndex;
  /** Something to show although the run has opened. */
  readonly warning?: Failure;
}

/** What a command would do, computed on a copy of the run at the current frame. */
export interface Preview {
  /**
   * The later frame after which the command would run, because the frames up to it are atomic; null if it runs
   * after this one.
   */
  readonly notBefore: FrameIndex | null;
  /** The consequence that matters most, in one sentence. */
  readonly summary: string;
  /** The events that lead to it. Of many, only the first few and the last. */
  readonly sentences: readonly string[];
  /** How many events are left out before the last. */
  readonly omitted: number;
}

/** The commands that meet one of the sandbox's goals. */
export interface Demonstration {
  /** First, those that end the faults which are in the way. */
  readonly repairs: readonly Command[];
  readonly moves: readonly Command[];
}

/** What can be opened. */
export interface Catalogue {
  /** The models there are, by id, with short names. */
  readonly models: readonly { readonly id: string; readonly name: string }[];
  readonly chapters: readonly {
    readonly title: string;
    readonly scenarios: readonly ScenarioSummary[];
  }[];
  /** The essay's figures, which only talks show. Of their steps, it names the first and the last. */
  readonly unlisted: readonly ScenarioSummary[];
  readonly exercises: readonly ExerciseSummary[];
  /** The user's runs in this browser, newest first. */
  readonly runs: readonly RunSummary[];
}

/** A scenario's line in the list. */
export interface ScenarioSummary {
  readonly id: string;
  readonly number: string;
  readonly title: string;
  readonly summary: string;
  /** The language of its texts: English if it has no translation. */
  readonly language: Language;
  readonly modelId: string;
  readonly steps: readonly StepSummary[];
}

/** A labelled step of a scenario, as the list knows it. */
export interface StepSummary {
  /** Identifies the step in URLs and files. */
  readonly label: string;
  /** The display name. */
  readonly name: string;
  /** The length of its narration and of the question before it, in characters. */
  readonly letters: number;
  /** Whether a question is asked before it. */
  readonly isAsked: boolean;
}

/** One of the chapter's exercises and whether it was solved in this browser, and by which run. */
export interface ExerciseSummary {
  readonly id: string;
  readonly number: string;
  readonly title: string;
  readonly task: string;
  readonly hint: string;
  /** The reference answer; shown on request or once solved. */
  readonly answer: string;
  readonly modelId: string;
  readonly scenarioId: string;
  readonly solvedBy: { readonly runId: string; readonly frame: FrameIndex } | null;
}

/** A stored run's line in the list. `damaged` runs can be exported and are never changed. */
export interface RunSummary {
  readonly runId: string;
  readonly title: string;
  readonly scenarioId: string | null;
  readonly forkedFrom: { readonly runId: string; readonly step: CommandNumber } | null;
  readonly commandCount: number;
  /** Only for an attempt at a challenge. */
  readonly isAttempt?: true;
  readonly problem: string | null;
}

/** Everything about the open run that does not depend on the frame. */
export interface RunInfo {
  readonly runId: string;
  readonly title: string;
  /** True for a user's run, which commands extend; false for a scenario's own run, which never changes. */
  readonly isOwn: boolean;
  readonly modelId: string;
  readonly modelTitle: string;
  /** The acks of the newest produce command; null if the run has none. */
  readonly newestAcks: string | null;
  readonly scenarioId: string | null;
  readonly scenarioNumber: string | null;
  /** The language of the narration and the questions. */
  readonly language: Language;
  readonly capabilities: Capabilities;
  readonly config: ClusterConfig;
  /** The names of the partitions; empty in a run with one. */
  readonly partitions: readonly string[];
  /** The commands that the model understands, in the order in which to offer them. */
  readonly commandTypes: readonly CommandType[];
  readonly commandCount: number;
  readonly frames: number;
  /** The first frame at which a command comes after all of the run. */
  readonly endsFrom: FrameIndex;
  readonly live: LiveInfo;
  /** True while nothing of the run is stored. The user's first command or branch stores it. */
  readonly isEphemeral: boolean;
  /** While a fault is dragged, the run that this one is a draft of. */
  readonly draftOf: string | null;
  /** Null unless the run is the user's or a Try it. */
  readonly faults: RunFaults | null;
  /** An author's steps, and after them the newest steps of the run's story. */
  readonly steps: readonly StepInfo[];
  /** The user's newest commands, apart from live play. Each is labelled with its type, and has no text. */
  readonly commands: readonly StepInfo[];
  readonly questions: readonly QuestionInfo[];
  /** Empty unless the run is the user's and belongs to no scenario. */
  readonly goals: MetGoals;
  /** Null unless the run is a lesson of the course, or a branch of one that reaches its challenge. */
  readonly conclusion: ConclusionInfo | null;
  /** Null unless the run is one position of a lesson's Try it. */
  readonly tryIt: TryItInfo | null;
  /** Whether its lesson has one. */
  readonly hasTryIt: boolean;
  /** The frame that shows the problem with which a lesson opens; null for any other run. */
  readonly symptomAt: FrameIndex | null;
  /** Only for the answer to a question from the audience. */
  readonly whatIf?: {
    readonly question: string;
    /** The heading and the lines of the closing slide. */
    readonly outcome: string;
    readonly causes: readonly string[];
    /** The whole answer, for the speaker. */
    readonly notes: readonly string[];
  };
  /** The settings that a what-if can ask about, such as `acks=1`. */
  readonly otherSettings?: readonly string[];
  /** What the scenario is taken from; none for a run with other settings. */
  readonly sources: readonly Source[];
  /** The internals that the scenario is about; none for a run without a scenario. */
  readonly internals: readonly Internal[];
  readonly invariants: readonly InvariantInfo[];
  readonly forkedFrom: {
    readonly runId: string;
    readonly step: CommandNumber;
    readonly frame: FrameIndex;
  } | null;
  /** For a branch, the oldest run that it descends from and the last frame that they share. */
  readonly origin: {
    readonly runId: string;
    readonly frame: FrameIndex;
    readonly isLesson: boolean;
  } | null;
  /** Runs of the same family (the scenario's own run, its branches), oldest first, this one included. */
  readonly family: readonly RunBranch[];
  readonly exercises: readonly { readonly exerciseId: string; readonly frame: FrameIndex }[];
  readonly role: 'writer' | 'reader';
  /** The names of the commands that undo and redo would affect; null if there is none. */
  readonly undo: string | null;
  readonly redo: string | null;
  readonly storage: StorageInfo;
}

/** The state of live play in a run. */
export interface LiveInfo {
  /** The first frame that live play made; null if the run has never been live. */
  readonly from: FrameIndex | null;
  /** The cluster time of the last frame. */
  readonly endMs: Ms;
  /** Whether the run has reached a limit of live play, so that only a new run can go on. */
  readonly isFull: boolean;
}

/** One run in the tree of branches. */
export interface RunBranch {
  readonly runId: string;
  readonly title: string;
  readonly parentId: string | null;
  /** The frame of the parent after which it diverges. */
  readonly parentFrame: FrameIndex | null;
  readonly frames: number;
}

/** A labelled step; `frame` is its last frame. */
export interface StepInfo {
  /** Identifies the step in URLs and files. */
  readonly label: string;
  /** The display name. */
  readonly name: string;
  readonly commandNumber: CommandNumber;
  readonly firstFrame: FrameIndex;
  readonly frame: FrameIndex;
  /** Virtual time at that frame. */
  readonly nowMs: Ms;
  readonly text: string | null;
  /** The frame from which the text is true. Without one, it is announced on the whole way to the step. */
  readonly eventAt?: FrameIndex;
  /** Set if the text of the step before stays true until `eventAt`, so that the run's story need not fill in. */
  readonly keepsPrevious?: true;
  /** Only for a step of the run's story. */
  readonly automatic?: AutomaticStep;
  /** In MiniKafka, the calls that it stands for, and the line that the chapter's program prints after them. */
  readonly code?: { readonly calls: readonly string[]; readonly printed: string | null };
}

interface AutomaticStep {
  readonly kind: StepKind;
  /** Where its first occurrence is complete. Only repeats follow. */
  readonly shownAt: FrameIndex;
  readonly isCommanded: boolean;
  /** Whether it is the run's first consequence of its kind, at which live play stops. */
  readonly isDiscovery: boolean;
  /** Its name in each partition that it concerns; null in a run with one partition. */
  readonly nameByPartition: Readonly<Record<string, string>> | null;
}

/** Asked while the playhead is just before command `commandNumber`. */
export interface QuestionInfo extends GradedQuestion {
  readonly commandNumber: CommandNumber;
  /** Last frame before the command: where it is asked. */
  readonly askedAt: FrameIndex;
  /** Last frame of the command: where the answer is seen. */
  readonly answeredAt: FrameIndex;
  readonly ask: string;
  readonly about: Probe;
  /** The caption on the way to it from the step before. The next step's would give the answer away. */
  readonly leadUp: string | null;
}

/** An invariant and the first frame at which it broke. `expected` when the scenario says it breaks. */
export interface InvariantInfo {
  readonly id: string;
  readonly statement: string;
  readonly source: string;
  readonly broken: Broken | null;
}

interface Broken {
  readonly frame: FrameIndex;
  readonly finding: string;
  readonly expected: boolean;
  /** Only in a run with several. */
  readonly partition?: string;
  /** Where it broke in further partitions, in order; absent if in none. */
  readonly later?: readonly Omit<Broken, 'later'>[];
}

/** Where the run is stored. With `trouble`, the run continues in memory. */
interface StorageInfo {
  readonly kind: 'indexeddb' | 'memory';
  readonly trouble: StorageTrouble | null;
}

/** What went wrong with storage. `stored` and `replayed` are both values of a difference. */
export interface StorageTrouble {
  readonly kind: 'refused' | 'quota' | 'newer-version' | 'damaged' | 'different';
  readonly sentence: string;
  readonly field: string | null;
  readonly stored: string | null;
  readonly replayed: string | null;
  /** The stored bytes as they are, for a file; null when there are none. */
  readonly runId: string | null;
}

/**
 * One frame as the page draws it. Logs are limited to a window of `columns` offsets that ends at the next free
 * one.
 */
export interface FrameData {
  readonly index: FrameIndex;
  readonly commandNumber: CommandNumber;
  readonly event: SimulationEvent;
  /** The event in words. Where only time has passed, this and `answer` are those of `summary`. */
  readonly sentence: string;
  /** Within a built-in scenario, null unless a command or a step ends here. */
  readonly summary: Summary | null;
  /** A lesson asks here what the ISR will be, so the picture must not say. */
  readonly isIsrAsked?: true;
  /** The model's clock moves only on command, and never does in this run, so it is not shown. */
  readonly hidesClock?: true;
  /** What the run shows about each of its violations, as of this frame. */
  readonly violations: readonly ViolationAccount[];
  readonly view: FrameView;
  /** First offset of the window, the same for every log. */
  readonly windowFrom: Offset;
  /** The offsets that the window was moved back to instead, `to` exclusive; the logs may end before them. */
  readonly held: { readonly from: Offset; readonly to: Offset } | null;
  readonly produceRequests: ProduceWindow;
  /** For how long in all a consumer of this partition has been stuck. */
  readonly stuckMs: Ms;
  /** First diverging offset of each pair that differs. */
  readonly divergences: readonly {
    readonly brokers: readonly [BrokerId, BrokerId];
    readonly offset: Offset;
  }[];
  /** The event's reason with the frame that caused it; null where the sentence tells a state. */
  readonly answer: Answer | null;
  /** Last offset, exclusive, that an ordinary consumer can read. */
  readonly readableEnd: Offset;
  readonly lastRead: History['lastRead'];
  readonly pausedAtMs: History['pausedAtMs'];
  /** The cluster time of the run's first frame. */
  readonly startMs: Ms;
  /** How playback reaches this frame from the one before. */
  readonly transition: Transition;
  /** Only on the way to a step of the run's story, or of a user's lesson. */
  readonly hurry?: Hurry;
  readonly subject: Subject;
  readonly staging: Staging;
  /** In a lesson: the two stills that playback passes between, and the second one's subject as far as it has come. */
  readonly passage?: {
    readonly from: FrameData;
    readonly to: FrameData;
    readonly subject: Subject;
    /** Whether a question comes before the second still, so that nothing may point to its outcome. */
    readonly isAsked: boolean;
  };
  readonly tiles: readonly MetricTile[];
  /** How many metrics the user has pinned. */
  readonly pinnedTiles: number;
  /** Only in the cluster view. `view` is then that of any one partition, and good for what all of them share. */
  readonly cluster?: WholeCluster;
  /** Only where one of several partitions is open: its name. */
  readonly partition?: string;
  /** Only in a run with several partitions. */
  readonly topics?: readonly LiveTopic[];
  /** Only in a run with several partitions: the frames that stepping passes together with this one. */
  readonly group?: FrameGroup;
  /** Only in a run with several partitions: the metrics that count them. */
  readonly metricTotals?: MetricTotals;
}

/** The step that has just happened, or else what a command did, or else what is in the way. */
export interface Summary {
  readonly sentence: string;
  /** The frame that it tells; null for a state. */
  readonly frame: FrameIndex | null;
  readonly isStep?: true;
  /** Null for a state, whose reason is the response to `explainState`. */
  readonly answer: Answer | null;
}

/** Why an invariant could break, and whether that did harm. */
export interface ViolationAccount {
  readonly invariant: string;
  readonly frame: FrameIndex;
  /** Only in a run with several. */
  readonly partition: string | undefined;
  readonly account: string;
  readonly isKnownGap: boolean;
  /** Whether it is such a gap, is past, and has lost no acknowledged record so far. */
  readonly isHarmlessGap: boolean;
}

/** An explanation for Why, with the frame that caused it, if there is one. */
export interface Answer extends Explanation {
  readonly cause: { readonly frame: FrameIndex; readonly sentence: string } | null;
  /** For something that is waiting or left out: one sentence on what is missing, and what would change it. */
  readonly whyNot?: string;
  /** For an event: the name of its error. */
  readonly error?: string | null;
}

/** A line of the Events list. */
export interface FrameSentence {
  readonly index: FrameIndex;
  readonly commandNumber: CommandNumber;
  /** On the timeline's clock, which starts at 0. */
  readonly nowMs: Ms;
  readonly kind: SimulationEvent['type'];
  readonly importance: Importance;
  readonly sentence: string;
  /** The sentence of the frame's summary, if it has one. */
  readonly headline?: string;
  readonly error: string | null;
}
