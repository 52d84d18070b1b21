import { isEqual } from 'es-toolkit';
import type { FrameIndex } from '#base/ids';
import t from '#texts/links';
import type { RunFile } from '#documents/files/run-format';
import { isShareCode } from '#base/input/share-code';
import { isUserLessonId } from '#documents/lessons/user-lesson';
import { findRun } from '../runs/find-run';
import { addLesson } from '../lessons/requests';
import { lessonToSend } from '../outgoing/requests';
import { replayLesson } from '../lessons/replay-lesson';
import { scenarioRunId } from '../storage/run';
import type { ActiveRun } from '../runs/open-run';
import type { Failure } from '#analysis/reports/index';
import { checkFrame } from '#analysis/validation/check-frame';
import { notFound, wrongInput } from '#analysis/validation/rejection';
import { writeRunFile, unstoredRun } from '../runs/run-file';
import type { RunContext } from '../runs/run-context';
import { differs } from './checksum';
import { replayLink, withLink, type Link } from './read-link';
import { shareCodeOf } from './write-link';

/**
 * The id that names a scenario or a run in a URL for any browser: the id of a built-in scenario, or else a share code, which
 * opens at `frame`. Null if the code would be too large. `withNotes` applies to a lesson, and never to a branch.
 */
export async function portableId(
  context: RunContext,
  { id, frame, withNotes = false }: { id: string; frame: FrameIndex | null; withNotes?: boolean },
): Promise<{ readonly type: 'portableId'; readonly id: string | null }> {
  if (isShareCode(id)) {
    // A code that an earlier release wrote may hold more than it shows.
    const { link, track } = await replayLink(id);
    const at = link.frame === null ? null : Math.min(link.frame, track.frameCount - 1);
    return { type: 'portableId', id: await shareCodeOf(link, track, at, { withNotes }) };
  }
  const found = await findRun(context, id);
  if (found === null) throw notFound('run', id);
  const { run, track } = found;
  const scenario = await context.scenarios.find(run.scenarioId);
  const isUsers = scenario !== null && isUserLessonId(scenario.id);
  const lesson = isUsers ? await lessonToSend(context, scenario.id) : null;
  const at = frame === null ? null : checkFrame(track, frame, 'frame');
  if (run.kind === 'own' || 'narration' in found) {
    const file = { ...run, scenarioId: scenario?.id ?? null, commands: track.commands };
    return { type: 'portableId', id: await shareCodeOf({ run: file, lesson }, track, at) };
  }
  if (lesson === null) return { type: 'portableId', id: run.scenarioId };
  // The lesson is newer than this run if another tab has changed it.
  const own = scenarioRunId(lesson) === run.runId ? track : await replayLesson(lesson);
  const opensAt = own === track ? at : null;
  return {
    type: 'portableId',
    id: await shareCodeOf({ run: null, lesson }, own, opensAt, { withNotes }),
  };
}

/**
 * Opens the run or lesson in a share code, at `at` or else at the code's own frame. A run is added to the user's runs unless
 * they already include it. A lesson is stored as a guest, which My lessons does not list.
 */
export function openLink(
  context: RunContext,
  code: string,
  at: FrameIndex | string | null,
): Promise<{ active: ActiveRun; warning: Failure | null }> {
  return withLink(code, async (link) => {
    const active = await openContent(context, link, at);
    const { open } = active;
    // The replay may have fewer frames than the sender's run had.
    const frame = Math.min(link.frame ?? open.playhead, open.track.frameCount - 1);
    if (at === null) await context.runs.savePlayhead(active, frame);
    const sentence = t().differentResult;
    const warning = {
      kind: 'version',
      field: null,
      reason: sentence,
      sentence,
      advice: '',
    } as const;
    // A lesson's checksum is that of its own run, even if the link opens its Try it.
    const checked = (open.narration && (await findRun(context, open.run.scenarioId ?? ''))) ?? open;
    return { active, warning: differs(checked.track, link) ? warning : null };
  });
}

async function openContent(
  context: RunContext,
  link: Link,
  at: FrameIndex | string | null,
): Promise<ActiveRun> {
  const { loader } = context;
  const addGuest = async (text: string): Promise<string> =>
    (await addLesson(context, { text, name: null, keep: false })).id;
  if (link.run === null) return await loader.openScenario(await addGuest(link.text), at);
  if (typeof at === 'string') throw wrongInput('at', (words) => words.unknownStep(at));
  const scenarioId =
    link.lessonText === null ? link.run.scenarioId : await addGuest(link.lessonText);
  const run = { ...link.run, scenarioId };
  const runId =
    (await idOfSameRun(context, run)) ??
    (await loader.importRun({ text: writeRunFile(unstoredRun(run)), name: null })).open.run.runId;
  const active = await loader.openRun(runId, 0);
  if (at !== null) await context.runs.savePlayhead(active, checkFrame(active.open.track, at, 'at'));
  return active;
}

/** The id of the user's run that equals a run file; null if none does. A run that was continued or partly undone does not count. */
async function idOfSameRun(
  { repository, runs }: RunContext,
  file: RunFile,
): Promise<string | null> {
  await repository.refresh();
  // A title that is already taken gets a number and may be shortened, so only the stems of titles are compared.
  const stemOf = (title: string): string => title.replace(/ \(\d+\)$/, '').slice(0, 100);
  for (const { runId, title, commandCount, problem } of repository.summaries()) {
    const head = repository.head(runId);
    const isSimilar = commandCount === file.commands.length && stemOf(title) === stemOf(file.title);
    if (!isSimilar || head?.modelId !== file.modelId || !isEqual(head.config, file.config))
      continue;
    const inMemory = runs.find(runId)?.open ?? repository.memory.get(runId);
    const stored =
      inMemory === undefined && problem === null
        ? await repository.store?.read(runId).catch(() => null)
        : null;
    const commands = inMemory?.track.commands ?? (stored?.undone === 0 ? stored.commands : null);
    if (isEqual(commands, file.commands)) return runId;
  }
  return null;
}
