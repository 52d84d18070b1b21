import type { Command } from '../core/command';
import type { Experiment } from '../core/experiment';
import type { FrameIndex } from '../core/ids';
import type { ScoreCount } from '../core/scoreboard';
import type { TrackHandle } from '../engine/track-handle';
import { loadLanguageAndLessons } from '../content/load-language';
import { isShareCode } from '../input/share-code';
import { choose, chosen, type Language } from '../i18n/messages';
import { catalogueOf } from './library/catalogue';
import { lastVisit } from './library/last-visit';
import type { NewRunOptions } from './runs/create-run';
import type * as lessonRequests from './lessons/requests';
import type * as linkRequests from './links/requests';
import { advanceLive, skipAheadResponse, trimLive } from './runs/live-play';
import type { ActiveRun } from './runs/open-run';
import { nextEventResponse, outcomeResponse, previewResponse } from './frames/outcome';
import type { ComparedFramesParams, ComparisonSource, Opened } from './protocol';
import {
  checkFrame,
  durationsResponse,
  explainResponse,
  framesResponse,
  metricChangesResponse,
  notableFramesResponse,
  overviewResponse,
  sentencesResponse,
  spaceTimeResponse,
} from './frames/queries';
import type * as sandboxRequests from './runs/sandbox-requests';
import { scenarioNotLoaded } from './library/scenarios';
import type { WorkerContext } from './worker-context';
import { cancelTask } from './tasks/long-task';

/** The parameter of every request about one run. */
interface OfRun {
  readonly runId: string;
}

/** A command that is given after frame `after`. */
interface CommandAt {
  readonly command: Command;
  readonly after: FrameIndex;
}

type Handler<Params, Response> = (context: WorkerContext, params: Params) => Promise<Response>;

const DONE = { type: 'done' } as const;

/**
 * Every request that the worker understands. The key is the request's `type`, the handler's second parameter gives
 * its other fields, and the handler's result is its response. To add a request, add an entry.
 */
export const handlers = {
  /** Sets the language of all later responses. Open runs are replayed, since their findings hold translated text. */
  language: queued(async ({ runs }, { language }: { language: Language }) => {
    if (language === chosen().language) return DONE;
    choose(await loadLanguageAndLessons(language));
    await runs.replayAll();
    return DONE;
  }),

  /** Lists the scenarios, exercises and stored runs. A scenario that cannot be loaded is missing until it can. */
  catalogue: async ({ queue, scenarios, exercises, repository }: WorkerContext) => {
    // Outside the queue, so that frames do not wait for the network.
    const loaded = await scenarios.loadAll();
    return await queue.run(async () => {
      await repository.refresh();
      const all = [...loaded, ...(await scenarios.userLessons())];
      return { type: 'catalogue', catalogue: catalogueOf(all, exercises, repository) } as const;
    });
  },

  /** Describes some scenarios for the library, or (null) all of them. No other scenario is loaded. */
  library: async (
    { queue, scenarios }: WorkerContext,
    { ids }: { ids: readonly string[] | null },
  ) => {
    const [{ libraryEntryOf }, loaded] = await Promise.all([
      import('./library/library').catch(() => {
        throw scenarioNotLoaded();
      }),
      scenarios.loadAll(ids ?? undefined),
    ]);
    return await queue.run(
      () => ({ type: 'library', entries: loaded.map(libraryEntryOf) }) as const,
    );
  },

  /** Describes the run that was open last, without opening it. */
  lastVisit: queued(
    async (context) => ({ type: 'lastVisit', visit: await lastVisit(context) }) as const,
  ),

  /** Opens the run that was open last, or else the first scenario. */
  openLast: opening(({ loader }) => loader.openLast()),

  openFirst: opening(({ loader }) => loader.openFirst()),

  /** Cancels a task that has reported progress. It is not queued, since the queue is running that task. */
  cancel: (_context: WorkerContext, { task }: { task: number }) => {
    cancelTask(task);
    return Promise.resolve(DONE);
  },

  /**
   * Opens a scenario's own run. `at` is a frame, a step label, or null for the scenario's opening step. `scenarioId` can
   * also be a share code, which carries a lesson or a run.
   */
  openScenario: queued(
    async (context, { scenarioId, at }: { scenarioId: string; at: number | string | null }) => {
      if (!isShareCode(scenarioId)) {
        return await opened(context, await context.loader.openScenario(scenarioId, at));
      }
      const { openLink } = await loadLinkRequests();
      const { active, warning } = await openLink(context, scenarioId, at);
      const response = await opened(context, active);
      return warning === null ? response : { ...response, warning };
    },
  ),

  /** Names a scenario or a run in a way that works in any browser. */
  portableId: queued(async (context, params: { id: string; frame: FrameIndex | null }) =>
    (await loadLinkRequests()).portableId(context, params),
  ),

  /** Opens a run at a frame, or (null) at its saved playhead. One that exceeds a limit opens only with `ignoresSize`. */
  openRun: opening(
    ({ loader }, params: OfRun & { frame: FrameIndex | null; ignoresSize?: boolean }) =>
      loader.openRun(params.runId, params.frame, params.ignoresSize),
  ),

  createRun: opening(({ loader }, options: NewRunOptions) => loader.createRun(options)),

  /** Imports the text of a run file. `name` is the file's name, and is absent for pasted text. */
  importRun: opening(({ loader }, { text, name }: { text: string; name?: string | null }) =>
    loader.importRun({ text, name: name ?? null }),
  ),

  /** Runs a command. In the middle of a run, or on a scenario's own run, it starts a branch. */
  perform: opening(({ loader, runs }, { runId, command, after }: OfRun & CommandAt) =>
    loader.perform(runs.get(runId), command, after),
  ),

  /** Starts a branch after frame `after`, without a command. */
  branch: opening(({ loader, runs }, { runId, after }: OfRun & { after: FrameIndex }) =>
    loader.branch(runs.get(runId), after),
  ),

  /** Live play: runs the clock ahead of the playhead, trims it back, and finds the frame to skip to. */
  advanceLive: queued(advanceLive),
  trimLive: queued(trimLive),
  skipAhead: query(skipAheadResponse),

  /** Gives the commands of an experiment after frame `after`, on a branch where a single command would start one. */
  experiment: opening(
    async (context, params: OfRun & { experiment: Experiment; after: FrameIndex }) =>
      await (await loadSandboxRequests()).runExperiment(context, params),
  ),

  /** The moments behind a count of the scoreboard. */
  scoreMoments: query(async (track, params: { count: ScoreCount; upTo: FrameIndex }) =>
    (await loadSandboxRequests()).scoreMoments(track, params),
  ),

  /** Stores an ephemeral run, so that another window can open it. */
  keepRun: opening(async ({ runs }, { runId, frame }: OfRun & { frame: FrameIndex }) => {
    const active = runs.get(runId);
    active.open.playhead = checkFrame(active.open.track, frame, 'frame');
    await runs.keep(active);
    return active;
  }),

  undo: opening(({ loader, runs }, { runId }: OfRun) => loader.undo(runs.get(runId))),

  redo: opening(({ loader, runs }, { runId }: OfRun) => loader.redo(runs.get(runId))),

  /** Releases the reference that one {@link Opened} response added. */
  closeRun: queued(({ runs }, { runId }: OfRun) => {
    runs.release(runs.get(runId));
    return DONE;
  }),

  /** Responds once the playhead is stored. Later requests do not wait for the write. */
  savePlayhead: async ({ queue, runs }: WorkerContext, params: OfRun & { frame: FrameIndex }) => {
    const { written } = await queue.run(() => {
      const active = runs.get(params.runId);
      const frame = checkFrame(active.open.track, params.frame, 'frame');
      return { written: runs.savePlayhead(active, frame) };
    });
    await written;
    return DONE;
  },

  /** Returns a run, open or not, as a file. */
  exportRun: queued(({ management }, { runId }: OfRun) => management.exportRun(runId)),

  /** Deletes a run that is not open. */
  deleteRun: queued(async ({ management }, { runId }: OfRun) => {
    await management.deleteRun(runId);
    return DONE;
  }),

  // The user's lessons. lessons/requests.ts describes each request.
  ownLessons: aboutLessons((requests) => requests.ownLessons),
  addLesson: aboutLessons((requests) => requests.addLesson),
  lessonFromOpenRun: aboutLessons((requests) => requests.lessonFromOpenRun),
  copyLesson: aboutLessons((requests) => requests.copyLesson),
  loadLesson: aboutLessons((requests) => requests.loadLesson),
  saveLesson: aboutLessons((requests) => requests.saveLesson),
  renameLesson: aboutLessons((requests) => requests.renameLesson),
  exportLesson: aboutLessons((requests) => requests.exportLesson),
  deleteLesson: aboutLessons((requests) => requests.deleteLesson),
  restoreLesson: aboutLessons((requests) => requests.restoreLesson),
  lessonCut: aboutLessons((requests) => requests.lessonCut),
  lessonAwaited: aboutLessons((requests) => requests.lessonAwaited),
  lessonAnswers: aboutLessons((requests) => requests.lessonAnswers),

  frames: query(framesResponse),
  notableFrames: query(notableFramesResponse),
  overview: query(overviewResponse),
  spaceTime: query(spaceTimeResponse),
  sentences: query(sentencesResponse),
  durations: query(durationsResponse),
  explain: query(explainResponse),
  metricChanges: query(metricChangesResponse),

  /** What a command would do, computed on a copy of the run. */
  preview: whenIdle(query(previewResponse)),

  /** A summary of what the step of frame `at` did. */
  outcome: query(outcomeResponse),

  /** How long the clock must run after frame `after` until the next event that has a frame. */
  nextEvent: query(nextEventResponse),

  /** Lists the comparisons: the same commands before and after a change to Kafka. */
  comparisons: queued(async (context) => (await context.loadComparisons()).list()),

  /** Runs both sides of a comparison, and describes them and their differences. Nothing is stored. */
  openComparison: queued(async (context, { source }: { source: ComparisonSource }) =>
    (await context.loadComparisons()).open(source),
  ),

  /** Instants of a comparison, with the frames of both runs. */
  comparedFrames: queued(async (context, params: ComparedFramesParams) =>
    (await context.loadComparisons()).frames(params),
  ),
};

/** A handler that runs after all earlier requests. */
function queued<Params, Response>(
  handle: (context: WorkerContext, params: Params) => Response | Promise<Response>,
): Handler<Params, Response> {
  return (context, params) => context.queue.run(() => handle(context, params));
}

/** A handler that reads from an open run and changes nothing. */
function query<Params, Response>(
  read: (track: TrackHandle, params: Params) => Response | Promise<Response>,
): Handler<OfRun & Params, Response> {
  return queued(({ runs }, params) => read(runs.get(params.runId).open.track, params));
}

/** A handler that opens or changes a run, and hands the page a reference to the resulting run. */
function opening<Params>(
  open: (context: WorkerContext, params: Params) => Promise<ActiveRun>,
): Handler<Params, Opened> {
  return queued(async (context, params) => await opened(context, await open(context, params)));
}

async function opened(context: WorkerContext, active: ActiveRun): Promise<Opened> {
  context.runs.retain(active);
  try {
    return { type: 'opened', ...(await context.snapshot(active)), frame: active.open.playhead };
  } catch (error) {
    // The page gets no reference that it could release.
    context.runs.release(active);
    throw error;
  }
}

/** A queued handler from the module about the user's lessons, which is loaded with the first such request. */
function aboutLessons<Params, Response>(
  pick: (
    requests: typeof lessonRequests,
  ) => (context: WorkerContext, params: Params) => Response | Promise<Response>,
): Handler<Params, Response> {
  return queued<Params, Response>(
    async (context, params) => await pick(await loadLessonRequests())(context, params),
  );
}

function loadLessonRequests(): Promise<typeof lessonRequests> {
  return import('./lessons/requests').catch(() => {
    throw scenarioNotLoaded();
  });
}

function loadLinkRequests(): Promise<typeof linkRequests> {
  return import('./links/requests').catch(() => {
    throw scenarioNotLoaded();
  });
}

function loadSandboxRequests(): Promise<typeof sandboxRequests> {
  return import('./runs/sandbox-requests').catch(() => {
    throw scenarioNotLoaded();
  });
}

/** Delays a slow handler until the queue is empty, so that frames do not wait for it. */
function whenIdle<Params, Response>(handle: Handler<Params, Response>): Handler<Params, Response> {
  return async (context, params) => {
    await context.queue.idle();
    return await handle(context, params);
  };
}
