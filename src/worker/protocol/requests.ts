import type { Trial } from '#content/essay/bad-days';
import type { Design } from '#content/essay/design';
import type { LinkedDesign } from '#content/essay/design-link';
import type { Shown } from '#content/essay/figures';
import type { Outcome as DayOutcome } from '#content/essay/outcome';
import type { Command } from '#sim/core/command';
import type { Experiment } from '#sim/core/experiment';
import type { SandboxGoal } from '#sim/core/sandbox-goal';
import type { BrokerId, FrameIndex, Ms } from '#base/ids';
import type { Selection } from '#sim/core/model';
import type { Pair } from '#sim/engine/comparison/axis';
import type { Language } from '#base/i18n/languages';

import type { Call } from '#base/rpc/call';
import type { Verdict } from '#analysis/reports/challenge';
import type {
  ComparedFramesParams,
  ComparedInstant,
  ComparisonInfo,
  ComparisonSource,
} from '#analysis/reports/comparison';
import type { DebriefQuery, DebriefReport } from '#analysis/reports/debrief';
import type { Story } from './essay';
import type {
  Added,
  AddedLesson,
  EditedLesson,
  LoadedLesson,
  LessonId,
  OfferKind,
  Offers,
  OfLesson,
  OfLine,
  OwnLessons,
} from './lessons';
import type { OrderAcks, OrderStill } from './home';
import type { LastVisit, LearnEntry } from './learn';
import type { LiveMoment } from '#sim/engine/live';
import type { ComparisonSummary } from '#documents/lessons/comparison';
import type { SpaceTime } from '#sim/engine/space-time';
import type {
  Answer,
  FrameData,
  FrameRange,
  FrameSentence,
  FramesParams,
  Overview,
  Preview,
  TimedHealth,
} from '#analysis/reports/frames';
import type {
  Catalogue,
  Demonstration,
  NewRunOptions,
  OpenTask,
  Opened,
  RunInfo,
  RunSnapshot,
} from './runs';
import type { FaultEdit } from '#analysis/reports/faults';
import type {
  FetchRow,
  LogComparison,
  ReplicaLogs,
  StoredLogs,
  TableParams,
  TableWindow,
} from './replica-logs';
import type { TryChart } from '#analysis/reports/try-it';
import type { MergedWork, WorkEntries, WorkFile } from './work';

export interface OfRun {
  readonly runId: string;
}

/** The parameter of a query that can be about one of a run's partitions. */
export interface OfPartition extends OfRun {
  /** The partition's name. Without a name, or if the run has no such partition, the query is about the whole run. */
  readonly partition?: string | null;
}

/** A command that is given after frame `after`. */
interface CommandAt {
  readonly command: Command;
  readonly after: FrameIndex;
}

export interface DesignRouteParams extends LinkedDesign {
  readonly target: 'sandbox' | 'talk';
  /** The URL of the design in the essay. */
  readonly link: string;
}

export type Tagged<Type extends string, Fields> = Readonly<{ type: Type } & Fields>;

type Done = Tagged<'done', unknown>;

export type TextFile = Tagged<'file', { name: string; text: string }>;

/**
 * Every request that the simulator understands, by its `type`, with its other fields and its response. To add one, add
 * an entry here and its handler in handlers.ts.
 */
export interface SimulatorRequests {
  /** Sets the language of all later responses. */
  language: Call<{ language: Language }, Done>;

  /** The run that Sandbox continues, or the last one with several partitions. */
  lastSandbox: Call<{ isCluster: boolean }, Tagged<'lastSandbox', { runId: string | undefined }>>;
  /** Makes Sandbox continue this run, unless the store names one. */
  importLastSandbox: Call<{ isCluster: boolean; runId: string }, Done>;

  /** Lists the scenarios, exercises and stored runs. A scenario that fails to load is left out. */
  catalogue: Call<unknown, Tagged<'catalogue', { catalogue: Catalogue }>>;

  /** Describes the scenarios with these ids for Learn, or all scenarios if `ids` is null. No other scenario is loaded. */
  learnEntries: Call<
    { ids: readonly string[] | null },
    Tagged<'learnEntries', { entries: readonly LearnEntry[] }>
  >;

  /** Returns the still pictures of the home page's example, in which an order is written with these acks. */
  orderRun: Call<{ acks: OrderAcks }, Tagged<'orderRun', { stills: readonly OrderStill[] }>>;
  /** Returns the frames and captions of one figure of the essay. */
  story: Call<{ trial: Trial; shown: Shown }, Tagged<'story', { story: Story }>>;
  /** How a design fares on each of the essay's nine bad days. */
  badDays: Call<{ design: Design }, Tagged<'badDays', { outcomes: readonly DayOutcome[] }>>;
  /** Returns the URL hash that opens a design from the essay as a sandbox or a talk. Nothing is stored. */
  designRoute: Call<DesignRouteParams, Tagged<'designRoute', { hash: string }>>;

  stepPictures: Call<
    { scenarioId: string },
    Tagged<
      'stepPictures',
      { pictures: readonly { label: string; name: string; frame: FrameData }[] }
    >
  >;

  /** Returns the frame that shows a lesson's problem, and the lesson's steps and questions, without opening the lesson. */
  lessonPicture: Call<
    { scenarioId: string; isBrief?: boolean },
    Tagged<
      'lessonPicture',
      {
        frame: FrameData;
        steps: RunInfo['steps'];
        questions: readonly Pick<RunInfo['questions'][number], 'commandNumber' | 'askedAt'>[];
      }
    >
  >;

  /** Describes the run that was open last, without opening it. */
  lastVisit: Call<unknown, Tagged<'lastVisit', { visit: LastVisit | null }>>;

  /** Opens the run that was open last, or else the first scenario. */
  openLast: Call<unknown, Opened>;
  openFirst: Call<unknown, Opened>;

  /** Reloads a run as its writer after a `promoted` notice. This is a request so that the replay has progress and can be cancelled. */
  takeOver: Call<OfRun, Done>;

  /** Loads the code for Why, debriefs and previews (investigate.ts), so that the first click need not wait for it. */
  prefetch: Call<unknown, Done>;

  /**
   * Opens a scenario's own run. `at` is a frame, a step label, a position of the scenario's Try it, or null for the opening
   * step. `scenarioId` can also be a share code, which carries a lesson or a run. With `keepsPlace`, the playhead stays where
   * the user left it, and the run that was open last stays the same.
   */
  openScenario: Call<
    { scenarioId: string; at: FrameIndex | string | null; keepsPlace?: boolean },
    Opened
  >;

  /** Computes one more point of a Try it's chart, and returns the chart so far. The points of the switch's `option` come first. */
  tryChart: Call<
    { scenarioId: string; option: string | null },
    Tagged<'tryChart', { chart: TryChart }>
  >;

  /** Opens a scenario at its start, only to be watched. Nothing is stored, and it does not become the last visit. */
  previewScenario: Call<{ scenarioId: string }, Opened>;

  /** Returns an id that opens a scenario or a run in any browser: a built-in id or a share code. Null if the code is too large. */
  portableId: Call<
    { id: string; frame: FrameIndex | null; withNotes?: boolean },
    Tagged<'portableId', { id: string | null }>
  >;

  /** Opens a run at a frame, or at its saved playhead if `frame` is null. A run over the size limits needs `ignoresSize`. */
  openRun: Call<OfRun & { frame: FrameIndex | null; ignoresSize?: boolean }, Opened>;
  createRun: Call<NewRunOptions, Opened>;

  /** Imports the text of a run file. `name` is the file's name, and is absent for pasted text. */
  importRun: Call<{ text: string; name?: string | null }, Opened>;

  /**
   * Runs a command. In the middle of a run, or on a scenario's own run, the command starts a branch, whose clock first runs for
   * `waitMs`. With `trimAt`, live play is first trimmed to that moment, and the command is given there instead of at `after`.
   */
  perform: Call<OfRun & CommandAt & OpenTask & { waitMs?: Ms; trimAt?: LiveMoment }, Opened>;

  /** Starts a branch after frame `after`, without a command. With `copiesIfUndone`, a sandbox that has been undone continues in a copy. */
  branch: Call<OfRun & { after: FrameIndex; copiesIfUndone?: boolean }, Opened>;

  /** The three requests of live play run the clock ahead of the playhead, trim the run back, and find the frame to skip to. */
  advanceLive: Call<OfRun & { untilMs: Ms }, Tagged<'live', RunSnapshot>>;
  trimLive: Call<OfRun & { at: LiveMoment }, Tagged<'live', RunSnapshot>>;
  skipAhead: Call<
    OfRun & { from: FrameIndex; toMs: Ms },
    Tagged<'skipAhead', { frame: FrameIndex }>
  >;

  /** Gives the commands of an experiment after frame `after`. Like `perform`, it starts a branch where one is needed. */
  experiment: Call<
    OfPartition & { experiment: Experiment; broker?: BrokerId | undefined; after: FrameIndex },
    Opened
  >;

  /** Finds commands that meet one of the sandbox's goals after frame `after`; null if the stage's controls cannot meet the goal. */
  demonstration: Call<
    OfPartition & { goal: SandboxGoal; after: FrameIndex },
    Tagged<'demonstration', { demonstration: Demonstration | null }>
  >;

  /** Explains an outcome. Finding its causes and remedy takes replays, which each request with `resumesReplays` continues briefly. */
  debrief: Call<
    OfRun & { query: DebriefQuery; resumesReplays: boolean },
    Tagged<'debrief', DebriefReport>
  >;

  /**
   * For a lesson's challenge: `challengeClock` returns the command that runs the clock after an action, and `verdict` judges
   * the attempt.
   */
  challengeClock: Call<OfRun, Tagged<'challengeClock', { command: Command }>>;
  verdict: Call<OfRun, Tagged<'verdict', { verdict: Verdict | null }>>;

  /** Stores an ephemeral run, so that another window can open it. */
  keepRun: Call<OfRun & { frame: FrameIndex }, Opened>;
  undo: Call<OfRun, Opened>;
  redo: Call<OfRun, Opened>;

  /** Opens a draft or a branch in which one fault is moved, resized or deleted. */
  editFault: Call<OfRun & FaultEdit, Opened>;

  /** Releases the reference that one {@link Opened} response added. */
  closeRun: Call<OfRun, Done>;

  /** Responds once the playhead is stored. Later requests do not wait for the write. */
  savePlayhead: Call<OfRun & { frame: FrameIndex }, Done>;

  /** Returns a run as a file, whether or not the run is open. */
  exportRun: Call<OfRun, TextFile>;

  /** Deletes a run that is not open. */
  deleteRun: Call<OfRun, Done>;

  /** Returns a work file with the page's entries and all of the user's runs and lessons. */
  saveWork: Call<WorkEntries, WorkFile>;

  /** Checks a work file's checksum and returns its entries. Nothing is stored. */
  readWork: Call<{ text: string; name: string | null }, Tagged<'workEntries', WorkEntries>>;

  /** Stores the new runs, lessons and solved exercises of a work file, either all of them or none. */
  mergeWork: Call<WorkEntries & { name: string | null }, MergedWork>;

  // The user's lessons. lessons/requests.ts describes each request.
  ownLessons: Call<unknown, OwnLessons>;
  addLesson: Call<
    { text: string; name: string | null; keep: boolean; isTalk?: boolean },
    AddedLesson
  >;
  lessonFromOpenRun: Call<OfRun, LessonId>;
  lessonFromComparison: Call<Extract<ComparisonSource, { kind: 'changes' }>, LessonId>;
  newLesson: Call<unknown, LessonId>;
  copyLesson: Call<OfLesson, LessonId>;
  renameLesson: Call<OfLesson & { title: string }, LessonId>;
  exportLesson: Call<OfLesson, TextFile>;
  exportMarkdown: Call<OfLesson, TextFile>;
  checkOutgoing: Call<{ ids: readonly string[] }, Tagged<'checked', unknown>>;
  outgoingFile: Call<OfLesson & { withNotes: boolean }, TextFile>;
  deleteLesson: Call<OfLesson, TextFile>;
  restoreLesson: Call<OfLesson & { text: string }, LessonId>;

  // The editor. editor/requests.ts describes each request.
  loadLesson: Call<OfLesson, LoadedLesson>;
  openLessonFile: Call<{ text: string; name: string | null }, AddedLesson>;
  saveServedLesson: Call<OfLesson & { name: string; text: string }, LoadedLesson>;
  saveLesson: Call<
    OfLesson & { text: string; checksum: string; title?: string },
    EditedLesson & { hasCopied: boolean }
  >;
  lessonOffers: Call<OfLine & { kind: OfferKind; at: FrameIndex }, Offers>;
  lessonInsertion: Call<
    OfLine & { added: Added },
    Tagged<'insertion', { line: number; text: string; cursor: number }>
  >;

  // Queries about an open run. frames/queries.ts and investigate.ts describe them.
  frames: Call<OfPartition & FramesParams, Tagged<'frames', { frames: readonly FrameData[] }>>;

  overview: Call<OfPartition & { measures?: boolean }, Tagged<'overview', { overview: Overview }>>;
  faultFrames: Call<OfPartition, Tagged<'faultFrames', { frames: readonly FrameIndex[] }>>;
  spaceTime: Call<OfPartition & FrameRange, Tagged<'spaceTime', { spaceTime: SpaceTime }>>;
  sentences: Call<
    OfPartition & FrameRange,
    Tagged<'sentences', { sentences: readonly FrameSentence[] }>
  >;
  durations: Call<OfPartition & FrameRange, Tagged<'durations', { durations: readonly number[] }>>;
  explain: Call<
    OfPartition & { frame: FrameIndex; selection: Selection },
    Tagged<'explained', { answer: Answer | null }>
  >;
  /** Explains what keeps the cluster in its state, at a frame whose summary describes a state and not an event. */
  explainState: Call<OfPartition & { frame: FrameIndex }, Tagged<'explained', { answer: Answer }>>;
  metricChanges: Call<
    OfPartition & { frame: FrameIndex },
    Tagged<'metricChanges', { last: readonly (FrameIndex | null)[] }>
  >;
  health: Call<
    OfRun & { frame: FrameIndex },
    Tagged<'health', { changes: readonly TimedHealth[] }>
  >;

  // The requests of the inspector's Logs tab. The files in replica-logs/ describe them.
  replicaLogs: Call<OfPartition & TableParams, Tagged<'replicaLogs', { table: ReplicaLogs }>>;
  fetchTable: Call<
    OfPartition & TableParams & { until: FrameIndex | null },
    Tagged<'fetchTable', { table: TableWindow<FetchRow> }>
  >;
  storedLogs: Call<OfRun, Tagged<'storedLogs', { stored: StoredLogs }>>;
  compareLogs: Call<OfRun, Tagged<'comparedLogs', { comparison: LogComparison }>>;

  /** What a command would do, computed on a copy of the run. `withinMs` bounds the look-ahead after the command. */
  preview: Call<
    OfRun & CommandAt & { withinMs?: number | undefined },
    Tagged<'previewed', Preview>
  >;

  /** How long the clock must run after frame `after` until the next event that has a frame. */
  nextEvent: Call<OfRun & { after: FrameIndex }, Tagged<'nextEvent', { ms: Ms | null }>>;

  /** Lists the comparisons: the same commands before and after a change to Kafka. */
  comparisons: Call<unknown, Tagged<'comparisons', { comparisons: readonly ComparisonSummary[] }>>;

  /**
   * Replays both sides of a comparison, and describes the runs and their differences. Nothing is stored. With `reusesRuns`, the
   * runs of the newest comparison are described again without a replay, as after a change of language.
   */
  openComparison: Call<
    { source: ComparisonSource; reusesRuns?: boolean },
    Tagged<'comparison', { comparison: ComparisonInfo }>
  >;

  /** The sentence of each run's most important event in a range of instants; null for a run that only waited. */
  comparedHighlights: Call<
    Omit<ComparedFramesParams, 'columns'>,
    Tagged<'comparedHighlights', { sentences: Pair<string | null> }>
  >;

  /** Returns a range of a comparison's instants (the positions of its shared playhead), with the frames of both runs. */
  comparedFrames: Call<
    ComparedFramesParams,
    Tagged<
      'comparedFrames',
      { instants: readonly ComparedInstant[]; frames: Pair<readonly FrameData[]> }
    >
  >;
}

/** The simulator's requests, and the requests that tools add by declaration merging. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- filled in by the tools
export interface Requests extends SimulatorRequests {}
