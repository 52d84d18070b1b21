import { figureWording } from '#present/figure-wording';
import type { FrameData, RunInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import type { Size } from './layout/size';
import { isUserLessonId } from '#lessons/user-lesson';
import { movementsOn } from '#app/drawing/parts';
import { stageArea } from './layout/stage-area';
import type { VideoScript } from './layout/script';
import { spansOf } from './layout/spans';
import { firstSentence } from '#i18n/words';
import { closingLink, pathOfRun } from './closing-link';
import { scenarioOf } from '#app/run/scenario-of';
import type { Session } from '#app/run/session.svelte.ts';

/** Finding what moves takes each picture's layout, so the later frames of a very long run play as on the page. */
const MEASURED_FRAMES_MAX = 2_000;
/** The page can respond between two requests for frames. */
const FRAMES_AT_ONCE = 10;

/** The video script of the open run, for frames of this shape; null if no run is open. Throws if the worker rejects a request. */
export async function scriptOfRun(
  session: Session,
  size = { width: 1280, height: 720 },
  signal?: AbortSignal,
): Promise<VideoScript | null> {
  const { run } = session;
  if (run === null) return null;
  const { catalogue } = await session.request({ type: 'catalogue' });
  const known = run.scenarioId === null ? null : scenarioOf(catalogue, run.scenarioId);
  const own = { id: known?.id ?? 'run', number: '', title: run.title, summary: '' };
  const sentences = await allPages(
    run.frames,
    async (range) => (await session.request({ type: 'sentences', ...range })).sentences,
  );
  const durations = await allPages(
    run.frames,
    async (range) => (await session.request({ type: 'durations', ...range })).durations,
  );
  const { frames: faults } = await session.request({ type: 'faultFrames' });
  const scenario = known === null || isOwn(run) ? own : known;
  const isLesson = !isOwn(run) && run.steps.some(({ frame }) => frame > 0);
  const opening = run.steps.find(({ frame }) => frame === 0)?.text ?? null;
  // A built-in scenario opens on its problem, and its summary would give the outcome away.
  const opensOnProblem = !isUserLessonId(scenario.id) || scenario.summary.trim() === '';
  const problem =
    isLesson && opensOnProblem && opening !== null ? firstSentence(opening) : undefined;
  const spans = await spansOfRun(session, run, { size, signal });
  // The fetches that set out need their caption, and a lone sentence is all there is.
  const isLeadInCaption =
    problem === opening && !isUserLessonId(scenario.id) && spans[1]?.[0]?.kind === 'lead-in';
  return {
    ...closingLink(pathOfRun(run)),
    isLesson,
    problem: isLeadInCaption ? '' : problem,
    problemAt:
      problem === undefined
        ? undefined
        : ((run.kind === 'scenario' ? run.symptomAt : null) ?? (isLeadInCaption ? 0 : undefined)),
    takeaway: isOwn(run) ? undefined : run.conclusion?.takeaway,
    scenario,
    modelTitle: run.modelTitle,
    frames: sentences,
    durations,
    spans,
    steps: run.steps,
    questions: run.questions,
    faults,
  };
}

function spansOfRun(
  session: Session,
  run: RunInfo,
  { size, signal }: { size: Size; signal: AbortSignal | undefined },
) {
  const area = stageArea(size, run);
  const movementOf = movementsOn(area, figureWording(run.scenarioId));
  let before: FrameData | null = null;
  return allPages(Math.min(run.frames, MEASURED_FRAMES_MAX), async ({ from, to }) => {
    signal?.throwIfAborted();
    const range = { from, to: Math.min(to, from + FRAMES_AT_ONCE) };
    const { frames } = await session.request({ type: 'frames', ...range });
    return frames.map((frame) => {
      const moment = { before, frame };
      before = frame;
      return spansOf(frame, (phase) => movementOf(moment, phase));
    });
  });
}

/** One item per frame. The worker limits the size of a response, so a long run takes several requests. */
export async function allPages<Item>(
  frames: number,
  request: (range: { from: number; to: number }) => Promise<readonly Item[]>,
): Promise<readonly Item[]> {
  const items: Item[] = [];
  while (items.length < frames) {
    const page = await request({ from: items.length, to: frames });
    if (page.length === 0) break;
    items.push(...page);
  }
  return items;
}
