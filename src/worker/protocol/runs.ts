import type { Capabilities } from '#core/capabilities';
import type { Command, CommandType } from '#core/command';
import type { SimulationEvent } from '#core/event';
import type { History } from '#core/history';
import type { BrokerId, EndPoint, FrameIndex, Ms, Offset, CommandNumber } from '#core/ids';
import type { ClusterConfig, Explanation } from '#core/model';
import type { MetGoals } from '#core/sandbox-goal';
import type { RecordValue } from '#core/log';
import type { FrameView } from '#core/view';
import type { GradedQuestion } from '#lessons/grading';
import type { LessonStep, Source } from '#lessons/scenario';
import type { ShownBlock, SlideKind } from '#lessons/slide';
import type { Language } from '#i18n/languages';
import type { StepKind } from '#engine/story/step';
import type { Rule } from '#engine/rule/rule';
import type { BrokerStatus } from '#engine/rule/status';
import type { Hurry, Transition } from '#engine/playback/transition';
import type { ProduceWindow } from '#engine/window';
import type { MetricTotals } from '#core/metric';
import type { FrameGroup } from '#engine/partitions/frame-group';
import type { Probe } from '#lessons/scenario';
import type { OtherSetting } from './comparison';
import type { ConclusionInfo } from './challenge';
import type { LiveTopic, WholeCluster } from './cluster';
import type { Failure } from './failure';
import type { RunFaults } from './faults';
import type { HealthChange } from '#engine/health';
import type { MetricTile, Staging, Subject } from './subject';
import type { TryItInfo } from './try-it';
import type { PlayingAxis } from '#engine/frame-times';
import type { Lane } from '#engine/lanes';
import type { Mark } from '#engine/mark';
import type { Importance } from '#engine/importance';

export type { ComparisonSummary } from '#lessons/comparison';
export type { Source } from '#lessons/scenario';
export type { LiveMoment } from '#engine/live';
export type { Mark } from '#engine/mark';
export type { Lane, LaneState } from '#engine/lanes';
export type { SpaceTime } from '#engine/space-time';

/** Frames `from` (inclusive) to `to` (exclusive). The range is clamped to the run. */
export interface FrameRange {
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

/** What the timeline draws of a whole run, which has `frames` frames. */
export interface Overview {
  readonly frames: number;
  /** The cluster time of frame 0. */
  readonly startMs: Ms;
  readonly playing: PlayingAxis;
  readonly lanes: readonly Lane[];
}

export interface FramesParams extends FrameRange {
  /** How many offsets of each log to include. */
  readonly columns?: number;
  /** The first offset to include; by default the window shows the end of the logs. */
  readonly heldAt?: Offset | undefined;
  /** The JMX names of the metrics that the user has pinned. */
  readonly pinnedMetrics?: readonly string[];
}

/** Describes a new run: an empty one, or the commands of a scenario or of an open run with another configuration. */
export interface NewRunOptions {
  readonly title: string;
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly scenarioId: string | null;
  /** If set, the new run copies the commands of the open run `runId`, and its playhead is at the end of this frame's command. */
  readonly copyAt?: FrameIndex;
  readonly runId?: string;
  /** If set, the run is not stored until the user gives a command or starts a branch. */
  readonly ephemeral?: boolean;
  /** The exercise that the run is made for. A copy is made for what its original was. */
  readonly exerciseId?: string | undefined;
}

/** The task that the page shows while the user gives a command. A branch that the command starts belongs to that task. */
export interface OpenTask {
  /** Whether it is the challenge of the run's lesson. */
  readonly isAttempt?: boolean;
  readonly exerciseId?: string | undefined;
}

/** The state of an open run at one moment. */
export interface RunSnapshot {
  readonly run: RunInfo;
  /** Increases with every snapshot that a worker takes, so that the page can discard an outdated snapshot. */
  readonly revision: number;
}

/**
 * The response to every request that opens or changes a run. Each such response adds one reference to the run, and
 * `closeRun` releases one. The run stays in memory, and keeps its Web Lock, until its last reference is released.
 */
export interface Opened extends RunSnapshot {
  readonly type: 'opened';
  readonly frame: FrameIndex;
  /** A problem to show to the user, although the run has opened. */
  readonly warning?: Failure;
}

/** What a command would do, computed on a copy of the run at the current frame. */
export interface Preview {
  /**
   * The later frame after which the command would really run, because the frames up to there cannot be interrupted. Null if the
   * command runs right after the current frame.
   */
  readonly notBefore: FrameIndex | null;
  /** The consequence that matters most, in one sentence. */
  readonly summary: string;
  /** A sentence for each event that leads to that consequence. A long list keeps only its first few events and its last. */
  readonly sentences: readonly string[];
  /** How many events `sentences` leaves out before its last one. */
  readonly omitted: number;
}

/** The commands that meet one of the sandbox's goals. */
export interface Demonstration {
  /** The commands that end the faults which are in the way of the goal. They come before `moves`. */
  readonly repairs: readonly Command[];
  readonly moves: readonly Command[];
}

/** The scenarios, exercises and runs that the user can open. */
export interface Catalogue {
  /** The id and short name of each model. */
  readonly models: readonly { readonly id: string; readonly name: string }[];
  readonly chapters: readonly {
    readonly title: string;
    readonly scenarios: readonly ScenarioSummary[];
  }[];
  /** The essay's figures as scenarios, which only talks show. Each summary lists only the first and the last step. */
  readonly unlisted: readonly ScenarioSummary[];
  readonly exercises: readonly ExerciseSummary[];
  /** The user's runs in this browser, newest first. */
  readonly runs: readonly RunSummary[];
}

/** A scenario's entry in the catalogue. */
export interface ScenarioSummary {
  readonly id: string;
  readonly number: string;
  readonly title: string;
  readonly summary: string;
  /** The language of the scenario's texts, which is English if the scenario has no translation. */
  readonly language: Language;
  readonly modelId: string;
  readonly steps: readonly StepSummary[];
}

/** A labelled step of a scenario, as the catalogue lists it. */
export interface StepSummary {
  /** Identifies the step in URLs and files. */
  readonly label: string;
  /** The step's name as users see it. */
  readonly name: string;
  /** The length of the step's caption and of the question before the step, in characters. */
  readonly letters: number;
  /** Whether a question is asked before the step. */
  readonly isAsked: boolean;
  /** Set for a slide, a replay or an include, which a talk cannot borrow. */
  readonly leavesStage?: true;
}

/** An exercise from MiniKafka's book, and the run that solved it in this browser, if any. */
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

/** What happened in a run, for the list of runs, which does not replay them. */
export interface RunDigest {
  /** When the run was last saved, in ms since 1970. */
  readonly savedMs: number;
  /** How much cluster time the run covers. */
  readonly lengthMs: Ms;
  readonly shrinks: number;
  readonly elections: number;
  readonly lost: number;
}

/** A user's run as the catalogue lists it. A damaged run has a `problem`, can be exported, and is never changed. */
export interface RunSummary {
  readonly runId: string;
  readonly title: string;
  readonly scenarioId: string | null;
  readonly forkedFrom: { readonly runId: string; readonly step: CommandNumber } | null;
  readonly commandCount: number;
  /** Absent if the run is not stored, or an older release stored it. */
  readonly digest?: RunDigest | undefined;
  /** Set only if the run is an attempt at a challenge. */
  readonly isAttempt?: true;
  readonly problem: string | null;
}

/** Everything about the open run that does not depend on the frame. */
interface AnyRun {
  readonly runId: string;
  readonly title: string;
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
  /** The names of the partitions; empty in a run with one partition. */
  readonly partitions: readonly string[];
  /** The commands that the model understands, in the order in which to offer them. */
  readonly commandTypes: readonly CommandType[];
  readonly commandCount: number;
  readonly frames: number;
  /** The first frame that counts as the run's end: a command given at or after this frame follows all of the run's commands. */
  readonly endsFrom: FrameIndex;
  readonly live: LiveInfo;
  /** True while nothing of the run is stored. The user's first command or branch stores the run. */
  readonly isEphemeral: boolean;
  /** If this run is a draft that is shown while the user drags a fault, the id of the original run; otherwise null. */
  readonly draftOf: string | null;
  /** The fault bars for the timeline; null unless the run is the user's own, a Try it or a what-if. */
  readonly faults: RunFaults | null;
  /** The steps that an author wrote, followed by the newest steps of the run's story. */
  readonly steps: readonly StepInfo[];
  /** The user's newest commands, apart from live play. Each entry has its command's type as its label, and no text. */
  readonly commands: readonly StepInfo[];
  readonly questions: readonly QuestionInfo[];
  /** The lesson's takeaway and challenge; null if there are none, or if the run is a branch that left the lesson before them. */
  readonly conclusion: ConclusionInfo | null;
  /** Whether the run's lesson has a Try it. */
  readonly hasTryIt: boolean;
  /** The settings that a what-if can ask about, such as `acks=1`. */
  readonly otherSettings?: readonly OtherSetting[];
  /** The sources that the scenario is based on; empty if the run's configuration differs from the scenario's. */
  readonly sources: readonly Source[];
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
  /** This run and all runs that share an ancestor with it, such as a scenario's run and its branches, oldest first. */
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
  /** The last frame that this run shares with its parent; null if it has no parent. */
  readonly parentFrame: FrameIndex | null;
  readonly frames: number;
}

/** A labelled step; `frame` is its last frame. */
export interface StepInfo extends StepParts {
  /** Identifies the step in URLs and files. */
  readonly label: string;
  /** The step's name as users see it. */
  readonly name: string;
  /** The kind of event that the step is about, which chooses its icon and its colour. */
  readonly mark: Mark;
  readonly commandNumber: CommandNumber;
  readonly firstFrame: FrameIndex;
  readonly frame: FrameIndex;
  /** The cluster time at the step's last frame. */
  readonly nowMs: Ms;
  readonly text: string | null;
  /** The frame from which the caption is true. If absent, that is the step's last frame. */
  readonly eventAt?: FrameIndex;
  /** Set if the previous step's caption stays true until `eventAt`, and so stays in place of this step's name. */
  readonly keepsPrevious?: true;
  /** Present only for a step of the run's story, which no author wrote. */
  readonly automatic?: AutomaticStep;
  /** In a MiniKafka scenario, the method calls that the step makes, and the line that the book's program prints after them. */
  readonly code?: { readonly calls: readonly string[]; readonly printed: string | null };
}

/** What an author has added to a step. Only a scenario's own run has these, and no branch. */
interface StepParts {
  readonly notes?: string;
  readonly blocks?: readonly ShownBlock[];
  readonly slide?: SlideKind;
  /** Its `scenario` is the id under which that scenario opens here. */
  readonly include?: NonNullable<LessonStep['include']>;
  readonly replay?: NonNullable<LessonStep['replay']>;
}

interface AutomaticStep {
  readonly kind: StepKind;
  /** The frame at which the step's chain of events is complete for the first time. The step's later frames only repeat it. */
  readonly shownAt: FrameIndex;
  /** The cluster time of the step's deciding event. */
  readonly atMs: Ms;
  readonly isCommanded: boolean;
  /** Whether the step is the run's first consequence of its kind. Live play stops at such a step. */
  readonly isDiscovery: boolean;
  /** The step's name in each partition that the step concerns; null in a run with one partition. */
  readonly nameByPartition: Readonly<Record<string, string>> | null;
}

/** A lesson's prediction question, whose answer is shown after command `commandNumber`. */
export interface QuestionInfo extends GradedQuestion {
  readonly commandNumber: CommandNumber;
  /** The frame at which the question is asked, which is the last frame before the command that decides its answer. */
  readonly askedAt: FrameIndex;
  /** The frame at which the answer is visible, which is the last frame of the question's command. */
  readonly answeredAt: FrameIndex;
  readonly ask: string;
  readonly about: Probe;
  /** The caption for the frames between the previous step and the question. The next step's caption would give the answer away. */
  readonly leadUp: string | null;
}

/** A lesson's next command, which the learner is asked to give on the stage. Its control does what Next does. */
export interface Invitation {
  /** The frame at which the lesson rests before the command. */
  readonly frame: FrameIndex;
  readonly icon:
    | 'send'
    | 'power'
    | 'pause'
    | 'resume'
    | 'disconnect'
    | 'reconnect'
    | 'slow'
    | 'disk'
    | 'crown'
    | 'change';
  /** The node that has the control, or the two ends of the link that has it. */
  readonly on: readonly EndPoint[];
  /** The request, such as “Pause broker 3.” */
  readonly sentence: string;
  /** The word on the control, where it has room for one. */
  readonly label: string;
}

/** An invariant and its first violation. `broken.expected` is true if the scenario declares that violation. */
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
  /** The name of the partition with the violation; absent in a run with one partition. */
  readonly partition?: string;
  /** The invariant's first violations in other partitions, in order; absent if there are none. */
  readonly later?: readonly Omit<Broken, 'later'>[];
}

/** Where the run is stored. With `trouble`, the run continues in memory. */
interface StorageInfo {
  readonly kind: 'indexeddb' | 'memory';
  readonly trouble: StorageTrouble | null;
}

/** What went wrong with storage. If stored data differs from its replay, `stored` and `replayed` are the two values. */
export interface StorageTrouble {
  readonly kind: 'refused' | 'quota' | 'newer-version' | 'damaged' | 'different';
  readonly sentence: string;
  readonly field: string | null;
  readonly stored: string | null;
  readonly replayed: string | null;
  /** The run whose stored data can be exported as a file; null if the trouble concerns no particular run. */
  readonly runId: string | null;
}

/**
 * One frame as the page draws it. Each log is limited to a window of `columns` offsets, which by default ends at the next free
 * offset.
 */
export interface FrameData {
  readonly index: FrameIndex;
  readonly commandNumber: CommandNumber;
  readonly event: SimulationEvent;
  /** The event in words. If only time has passed, this sentence and `answer` are copied from `summary`. */
  readonly sentence: string;
  /** The summary of the run at this frame. Within a built-in scenario, it is null unless a command or a step ends here. */
  readonly summary: Summary | null;
  /** Set if a lesson asks at this frame what the ISR will be, so that the picture must not give the answer away. */
  readonly isIsrAsked?: true;
  /** What a question on the screen is about. The page sets it, so that no card answers the question. */
  readonly asked?: QuestionInfo['about']['of'];
  /** Set by the page while a loss would answer a question. */
  readonly hidesLoss?: true;
  /** Set if the model's clock moves only on command and never moves in this run, so that the page hides the clock. */
  readonly hidesClock?: true;
  /** The explanation of each invariant violation in the run, as of this frame. */
  readonly violations: readonly ViolationAccount[];
  readonly view: FrameView;
  /** The first offset of the window on the logs. All logs have the same window. */
  readonly windowFrom: Offset;
  /**
   * The offsets to show if the window was moved back from the end of the logs; otherwise null. `to` is exclusive, and the logs
   * may end earlier.
   */
  readonly held: { readonly from: Offset; readonly to: Offset } | null;
  readonly produceRequests: ProduceWindow;
  /** The simulated producers' lost records, with the values of the newest. `isRange` if they were sent one after the other. */
  readonly lost: {
    readonly count: number;
    readonly values: readonly RecordValue[];
    readonly isRange: boolean;
  };
  /** The total time for which a consumer of this partition has been stuck. */
  readonly stuckMs: Ms;
  /** For each pair of brokers whose logs diverge, the first offset at which they differ. */
  readonly divergences: readonly {
    readonly brokers: readonly [BrokerId, BrokerId];
    readonly offset: Offset;
  }[];
  /** Why the event happened, with the frame that caused it; null if `sentence` describes a state and not an event. */
  readonly answer: Answer | null;
  /** The offset up to which an ordinary consumer can read, exclusive. */
  readonly readableEnd: Offset;
  readonly lastRead: History['lastRead'];
  readonly pausedAtMs: History['pausedAtMs'];
  /** The cluster time of the run's first frame. */
  readonly startMs: Ms;
  /** The transition that playback shows from the previous frame to this one. */
  readonly transition: Transition;
  /** How to speed up this frame's transition. Present only on the way to a step of the run's story or of a user's lesson. */
  readonly hurry?: Hurry;
  /** The rule that has just decided something, or else the rule that applies to the state. */
  readonly rule: Rule;
  /** One status for each broker, in the order of `view.brokers`. */
  readonly statuses: readonly BrokerStatus[];
  readonly subject: Subject;
  readonly staging: Staging;
  /**
   * In a lesson, the last frames of the two steps that this frame lies between, and the later step's subject with the events so
   * far.
   */
  readonly passage?: {
    readonly from: FrameData;
    readonly to: FrameData;
    readonly subject: Subject;
    /** Whether a question comes before frame `to`, so that the picture must not hint at the answer. */
    readonly isAsked: boolean;
  };
  /** The metrics that the current step names, and then the pinned ones. */
  readonly tiles: readonly MetricTile[];
  /** The health of all partitions, as of its latest change. */
  readonly health: HealthChange;
  /**
   * All partitions, present only in the cluster view. `view` then shows an arbitrary partition, so read only what all share
   * from it.
   */
  readonly cluster?: WholeCluster;
  /** The name of the open partition; absent unless one of several partitions is open. */
  readonly partition?: string;
  /** The topics and their settings; absent in a run with one partition. */
  readonly topics?: readonly LiveTopic[];
  /** The frames that stepping passes together with this one; absent in a run with one partition. */
  readonly group?: FrameGroup;
  /** The metrics that count over all partitions; absent in a run with one partition. */
  readonly metricTotals?: MetricTotals;
}

/** A change in the health of the partitions, with its cluster time. */
export interface TimedHealth extends HealthChange {
  readonly nowMs: Ms;
}

/** The caption at a frame: the step that has just happened, or else what a command did, or else what holds the cluster up. */
export interface Summary {
  readonly sentence: string;
  /** The frame whose event the sentence describes; null if the sentence describes a state. */
  readonly frame: FrameIndex | null;
  readonly isStep?: true;
  /** The explanation for Why; null if the sentence describes a state, which the `explainState` request explains. */
  readonly answer: Answer | null;
}

/** Why an invariant could break, and whether that did harm. */
export interface ViolationAccount {
  readonly invariant: string;
  readonly frame: FrameIndex;
  /** The name of the partition with the violation; undefined in a run with one partition. */
  readonly partition: string | undefined;
  readonly account: string;
  readonly isKnownGap: boolean;
  /** Whether the violation is a known gap in Kafka itself, has happened by this frame, and has lost no acknowledged record so far. */
  readonly isHarmlessGap: boolean;
}

/** An explanation for Why, with the frame that caused it, if there is one. */
export interface Answer extends Explanation {
  readonly cause: { readonly frame: FrameIndex; readonly sentence: string } | null;
  /** If the selected thing is waiting or left out, one sentence on what is missing and what would change that. */
  readonly whyNot?: string;
  /** The name of the explained event's error, if it has one. */
  readonly error?: string | null;
}

/** A line of the Events list. */
export interface FrameSentence {
  readonly index: FrameIndex;
  readonly commandNumber: CommandNumber;
  /** The frame's time on the timeline's clock, which starts at 0. */
  readonly nowMs: Ms;
  readonly kind: SimulationEvent['type'];
  readonly importance: Importance;
  readonly sentence: string;
  /** The sentence of the frame's summary, if it has one. */
  readonly headline?: string;
  readonly error: string | null;
}

/** What a run is for, with the facts that only such a run has. */
export type RunKind =
  /** A lesson or a scenario as its author wrote it. */
  | {
      readonly kind: 'scenario';
      readonly invitations: readonly Invitation[];
      /** The frame that shows a lesson's problem, for its article and the title card of its video; null if it names none. */
      readonly symptomAt: FrameIndex | null;
      /** The length that its author has planned for a presentation. */
      readonly minutes: number | null;
    }
  /** One position of a lesson's Try it. */
  | { readonly kind: 'tryIt'; readonly tryIt: TryItInfo }
  /** The answer to a question from a talk's audience. */
  | { readonly kind: 'whatIf'; readonly whatIf: WhatIfInfo }
  /** A user's run that began without a scenario. `goals` are those that it has met. */
  | { readonly kind: 'sandbox'; readonly goals: MetGoals }
  /** A user's run that began as a scenario. */
  | { readonly kind: 'branch' }
  /** A user's attempt at a lesson's challenge. All branches of one attempt share its id. */
  | { readonly kind: 'attempt'; readonly attemptId: string }
  /** A user's run that was made for an exercise. It solves no other. */
  | { readonly kind: 'exercise'; readonly exerciseId: string };

export type RunInfo = AnyRun & RunKind;

export type RunOfKind<Kind extends RunKind['kind']> = Extract<RunInfo, { readonly kind: Kind }>;

interface WhatIfInfo {
  readonly question: string;
  /** The heading of the closing slide. `causes` are the lines below it. */
  readonly outcome: string;
  readonly causes: readonly string[];
  /** The whole answer, for the speaker's notes. */
  readonly notes: readonly string[];
}
