import { loadLanguageAndLessons } from '#content/load-language';
import { partitionNamed } from '#sim/engine/partitions/each-partition';
import type { TrackHandle } from '#sim/engine/track-handle';
import { choose, chosen } from '#base/i18n/texts';
import { isShareCode } from '#base/input/share-code';
import {
  durationsResponse,
  framesResponse,
  healthResponse,
  metricChangesResponse,
  overviewResponse,
  sentencesResponse,
  faultFramesResponse,
} from '#analysis/frames/queries';
import {
  lazy,
  opened,
  opening,
  partitionQuery,
  query,
  queued,
  whenIdle,
  type Handler,
  type Handlers,
  type WorkerContext,
} from './handler';
import type * as Investigate from './investigate';
import { lastVisit } from './learn/last-visit';
import type { OfPartition, SimulatorRequests } from './protocol';
import { lastSandboxId, sandboxKey } from './runs/last-sandbox';
import { sessionPut } from './runs/save-run';
import { advanceLive, skipAheadResponse, trimLive, trimUnstored } from './runs/live-play';
import { scriptOf, type Script } from '#analysis/frames/subject/script';
import { sharedCommands } from '#analysis/scenarios/lesson';
import { checkFrame } from '#analysis/validation/check-frame';
import { loaded } from '#analysis/validation/rejection';

// These chunks are loaded on demand, because a lesson's first frame needs none of them.
const outgoing = () => loaded(import('./outgoing/requests'));
const lessons = () => loaded(import('./lessons/requests'));
const editor = () => loaded(import('./editor/requests'));
const faultEdits = () => loaded(import('./runs/edit-fault'));
const home = () => loaded(import('./home/requests'));
const essay = () => loaded(import('./essay/requests'));
const links = () => loaded(import('./links/requests'));
const openWork = () => loaded(import('./work/open-work'));
export const tryIts = () => loaded(import('./try-it/requests'));

const DONE = { type: 'done' } as const;

/** A handler for each request that protocol/requests.ts declares and describes. */
export const handlers: Handlers<keyof SimulatorRequests> = {
  language: queued(async (_context, { language }) => {
    if (language !== chosen().language) choose(await loaded(loadLanguageAndLessons(language)));
    return DONE;
  }),
  catalogue: async ({ queue, scenarios, exercises, repository }) => {
    // The scenarios are loaded outside the queue, so that frames do not wait for the network.
    const [found, { catalogueOf }] = await Promise.all([
      scenarios.loadAll(),
      loaded(import('./learn/catalogue')),
    ]);
    return await queue.run(async () => {
      await repository.refresh();
      const all = [...found, ...(await scenarios.userLessons())];
      return {
        type: 'catalogue',
        catalogue: await catalogueOf(all, exercises, repository),
      } as const;
    });
  },
  learnEntries: async ({ queue, scenarios }, { ids }) => {
    const [found, { learnEntryOf }] = await Promise.all([
      scenarios.loadAll(ids ?? undefined),
      loaded(import('./learn/entries')),
    ]);
    return await queue.run(
      () => ({ type: 'learnEntries', entries: found.map(learnEntryOf) }) as const,
    );
  },
  prefetch: investigating(() => () => Promise.resolve(DONE)),
  lastVisit: queued(
    async (context) => ({ type: 'lastVisit', visit: await lastVisit(context) }) as const,
  ),
  lastSandbox: queued(
    async ({ repository }, { isCluster }) =>
      ({ type: 'lastSandbox', runId: await lastSandboxId(repository, isCluster) }) as const,
  ),
  importLastSandbox: queued(async ({ repository: { store } }, { isCluster, runId }) => {
    const key = sandboxKey(isCluster);
    if ((await store?.lastOpened(key)) === null)
      await store?.keyValue.write({ puts: sessionPut(runId, key), deletes: [] });
    return DONE;
  }),
  orderRun: lazy(async () => (await home()).orderRun),
  story: lazy(async () => (await essay()).story),
  badDays: lazy(async () => (await essay()).badDays),
  designRoute: lazy(async () => (await loaded(import('./essay/design-route'))).designRoute),
  stepPictures: lazy(async () => (await home()).stepPictures),
  lessonPicture: whenIdle(lazy(async () => (await home()).lessonPicture)),
  openLast: opening(({ loader }) => loader.openLast()),
  openFirst: opening(({ loader }) => loader.openFirst()),
  takeOver: queued(async (context, { runId }) => {
    const active = context.runs.find(runId);
    if (active !== null && (await context.runs.takeOver(active))) await context.announce(active);
    return DONE;
  }),
  openScenario: queued(async (context, { scenarioId, at, keepsPlace }) => {
    if (!isShareCode(scenarioId)) {
      const active = await context.loader.openScenario(scenarioId, at, keepsPlace);
      return await opened(context, active, { isVisit: keepsPlace !== true });
    }
    const { active, warning } = await (await links()).openLink(context, scenarioId, at);
    const response = await opened(context, active);
    return warning === null ? response : { ...response, warning };
  }),
  tryChart: whenIdle(lazy(async () => (await tryIts()).tryChart)),
  previewScenario: opening(({ loader }, { scenarioId }) => loader.previewScenario(scenarioId)),
  portableId: lazy(async () => (await links()).portableId),
  openRun: opening(({ loader }, params) =>
    loader.openRun(params.runId, params.frame, params.ignoresSize),
  ),
  createRun: opening(({ loader }, options) => loader.createRun(options)),
  importRun: queued(async (context, { text, name }) => {
    const active = await context.loader.importRun({ text, name: name ?? null });
    const response = await opened(context, active);
    const sentence = (await loaded(import('./runs/import-run'))).importWarning(
      active.open.track,
      text,
    );
    if (sentence === '') return response;
    return {
      ...response,
      warning: { kind: 'input', field: null, reason: sentence, sentence, advice: '' } as const,
    };
  }),
  perform: opening(({ loader, runs }, { runId, command, after, trimAt, ...how }) => {
    const active = runs.get(runId);
    return loader.perform(active, command, trimAt ? trimUnstored(active, trimAt) : after, how);
  }),
  branch: opening(({ loader, runs }, { runId, after, copiesIfUndone = false }) =>
    loader.branch(runs.get(runId), after, [], { copiesIfUndone }),
  ),
  advanceLive: queued(advanceLive),
  trimLive: queued(trimLive),
  skipAhead: query(skipAheadResponse),
  experiment: investigating((code) => opening(code.runExperiment)),
  demonstration: investigating((code) => query(code.demonstrationResponse)),
  debrief: investigating((code) => query(code.debriefResponse)),
  challengeClock: investigating((code) =>
    queued((context, { runId }) => {
      const command = code.clockAfterAction(...lessonRun(context, runId));
      return { type: 'challengeClock', command } as const;
    }),
  ),
  verdict: investigating((code) =>
    queued((context, { runId }) => {
      return { type: 'verdict', verdict: code.verdictOf(...lessonRun(context, runId)) } as const;
    }),
  ),
  keepRun: opening(async ({ runs }, { runId, frame }) => {
    const active = runs.get(runId);
    active.open.playhead = checkFrame(active.open.track, frame, 'frame');
    await runs.keep(active);
    return active;
  }),
  undo: opening(({ loader, runs }, { runId }) => loader.undo(runs.get(runId))),
  redo: opening(({ loader, runs }, { runId }) => loader.redo(runs.get(runId))),
  editFault: opening(async (context, edit) => (await faultEdits()).editFault(context, edit)),
  closeRun: queued(({ runs }, { runId }) => {
    runs.release(runs.get(runId));
    return DONE;
  }),
  savePlayhead: async ({ queue, runs }, params) => {
    const { written } = await queue.run(() => {
      const active = runs.get(params.runId);
      const frame = checkFrame(active.open.track, params.frame, 'frame');
      return { written: runs.savePlayhead(active, frame) };
    });
    await written;
    return DONE;
  },
  exportRun: queued(({ management }, { runId }) => management.exportRun(runId)),
  deleteRun: queued(async ({ management }, { runId }) => {
    await management.deleteRun(runId);
    return DONE;
  }),
  saveWork: lazy(async () => (await loaded(import('./work/save-work'))).saveWork),
  readWork: lazy(async () => (await openWork()).readWorkFile),
  mergeWork: lazy(async () => (await openWork()).mergeWork),
  ownLessons: lazy(async () => (await lessons()).ownLessons),
  addLesson: lazy(async () => (await lessons()).addLesson),
  lessonFromOpenRun: lazy(async () => (await lessons()).lessonFromOpenRun),
  copyLesson: lazy(async () => (await lessons()).copyLesson),
  lessonFromComparison: lazy(async () => (await lessons()).lessonFromComparison),
  newLesson: lazy(async () => (await lessons()).newLesson),
  renameLesson: lazy(async () => (await lessons()).renameLesson),
  exportMarkdown: lazy(async () => (await loaded(import('./editor/markdown-file'))).exportMarkdown),
  checkOutgoing: lazy(async () => (await outgoing()).checkOutgoing),
  outgoingFile: lazy(async () => (await outgoing()).outgoingFile),
  exportLesson: lazy(async () => (await lessons()).exportLesson),
  deleteLesson: lazy(async () => (await lessons()).deleteLesson),
  restoreLesson: lazy(async () => (await lessons()).restoreLesson),
  loadLesson: lazy(async () => (await editor()).loadLesson),
  openLessonFile: lazy(async () => (await editor()).openLessonFile),
  saveServedLesson: lazy(async () => (await editor()).saveServedLesson),
  saveLesson: lazy(async () => (await editor()).saveLesson),
  lessonOffers: lazy(async () => (await editor()).lessonOffers),
  lessonInsertion: lazy(async () => (await editor()).lessonInsertion),
  frames: scriptedQuery(framesResponse),
  overview: scriptedQuery(overviewResponse),
  faultFrames: scriptedQuery(faultFramesResponse),
  spaceTime: investigating((code) => partitionQuery(code.spaceTimeResponse)),
  sentences: scriptedQuery(sentencesResponse),
  durations: scriptedQuery(durationsResponse),
  explain: investigating((code) => partitionQuery(code.explainResponse)),
  explainState: investigating((code) => partitionQuery(code.explainStateResponse)),
  metricChanges: partitionQuery(metricChangesResponse),
  health: query(healthResponse),
  replicaLogs: investigating((code) => partitionQuery(code.replicaLogsResponse)),
  fetchTable: investigating((code) => partitionQuery(code.fetchTableResponse)),
  storedLogs: investigating((code) => queued(code.storedLogsResponse)),
  compareLogs: investigating((code) => queued(code.compareLogsResponse)),
  preview: investigating((code) => whenIdle(query(code.previewResponse))),
  nextEvent: investigating((code) => query(code.nextEventResponse)),
  comparisons: queued(async (context) => (await context.loadComparisons()).list()),
  openComparison: queued(async (context, params) => (await context.loadComparisons()).open(params)),
  comparedHighlights: queued(async (context, params) =>
    (await context.loadComparisons()).highlights(params),
  ),
  comparedFrames: queued(async (context, params) =>
    (await context.loadComparisons()).frames(params),
  ),
};

let investigate: typeof Investigate | undefined;

/**
 * Wraps a handler whose code is in investigate.ts. That chunk is loaded outside the queue, so that playback goes on. Once the
 * chunk is loaded, requests are queued in their order of arrival.
 */
function investigating<Params, Response>(
  handlerOf: (code: typeof Investigate) => Handler<Params, Response>,
): Handler<Params, Response> {
  return async (context, params, caller) => {
    investigate ??= await loaded(import('./investigate'));
    return await handlerOf(investigate)(context, params, caller);
  };
}

/** The scenario that an open run comes from (null if none), and the run's track. */
function lessonRun({ runs, scenarios }: WorkerContext, runId: string) {
  const { open } = runs.get(runId);
  return [scenarios.cachedOf(open), open.track] as const;
}

/** A query about one partition that also gets the run's script, which decides the subject and pace of each picture. */
function scriptedQuery<Params, Response>(
  read: (track: TrackHandle, params: Params, script: Script) => Response,
): Handler<OfPartition & Params, Response> {
  return queued((context, params: OfPartition & Params) => {
    const [scenario, track] = lessonRun(context, params.runId);
    const shown = partitionNamed(track, params.partition);
    const script =
      context.runs.get(params.runId).open.narration?.scriptFor(shown) ??
      scriptOf(scenario, shown, sharedCommands(scenario, track));
    return read(shown, params, script);
  });
}
