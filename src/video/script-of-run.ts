import { isUserLessonId } from '../lessons/user-lesson';
import { movementsOn } from '../app/drawing/parts';
import { stageArea } from './layout/stage-area';
import { GLYPHS, stageColumns } from '../app/drawing/layout';
import type { VideoScript } from './layout/script';
import { spansOf } from './layout/spans';
import { firstSentence } from '../i18n/words';
import { closingLink, pathOfRun } from './closing-link';
import { scenarioOf } from '../app/run/scenario-of';
import type { Session } from '../app/run/session.svelte';

/** More columns than any scenario has frames: nothing of the overview is thinned. */
const EVERY_FRAME = 100_000;
/** Finding what moves takes each picture's layout, so the later frames of a very long run play as on the page. */
const SPREAD_FRAMES_MAX = 600;

/** The video script of the open run, for frames of this shape; null if no run is open. Throws if the worker rejects a request. */
export async function scriptOfRun(
  session: Session,
  size = { width: 1280, height: 720 },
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
  const stage = { ...stageArea(size, run), internals: run.internals };
  const columns = stageColumns({ ...stageArea(size, run), brokers: run.config.brokers });
  const movementOf = movementsOn(stage);
  const frames = await allPages(
    Math.min(run.frames, SPREAD_FRAMES_MAX),
    async (range) => (await session.request({ type: 'frames', ...range, columns })).frames,
  );
  const { overview } = await session.request({ type: 'overview', columns: EVERY_FRAME });
  const scenario = known === null || run.isOwn ? own : known;
  const isLesson = !run.isOwn && run.beats.some(({ frame }) => frame > 0);
  const opening = run.beats.find(({ frame }) => frame === 0)?.text ?? null;
  // A built-in scenario opens on its problem, and its summary would give the outcome away.
  const opensOnProblem = !isUserLessonId(scenario.id) || scenario.summary.trim() === '';
  const problem =
    isLesson && opensOnProblem && opening !== null ? firstSentence(opening) : undefined;
  // The fetches that set out need their caption, and a lone sentence is all there is.
  const isLeadInCaption =
    problem === opening &&
    !isUserLessonId(scenario.id) &&
    frames[1]?.transition.phases[0]?.kind === 'lead-in';
  return {
    ...closingLink(pathOfRun(run)),
    isLesson,
    problem: isLeadInCaption ? '' : problem,
    problemAt:
      problem === undefined ? undefined : (run.symptomAt ?? (isLeadInCaption ? 0 : undefined)),
    takeaway: run.isOwn ? undefined : run.conclusion?.takeaway,
    scenario,
    modelTitle: run.modelTitle,
    frames: sentences,
    durations,
    spans: frames.map((frame, at) =>
      spansOf(frame, (phase) => movementOf({ before: frames[at - 1] ?? null, frame }, phase)),
    ),
    beats: run.beats,
    questions: run.questions,
    faults: overview.marks.filter(({ mark }) => GLYPHS[mark].isFault).map(({ frame }) => frame),
  };
}

/** One item per frame. The worker limits the size of a response, so a long run takes several requests. */
async function allPages<Item>(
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
