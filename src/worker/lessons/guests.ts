import { isServedLessonId } from '#input/served-lesson';
import { GUEST_PREFIX } from '#lessons/user-lesson';
import { scenarioIdOf } from '../storage/run';
import { GUEST_VISITS_KEY } from '../storage/stored-format';
import type { RunContext } from '../runs/run-context';
import { deleteOutdatedRuns } from './outdated-runs';

/** A guest is a lesson that came with a link. The link brings it back, so it is stored only for a while. */
export const GUEST_DAYS = 30;
/** Lessons from links that are kept, which is twice what a talk can carry. Older ones are deleted. */
const GUESTS_MAX = 100;
const DAY_MS = 86_400_000;

/**
 * Notes that a guest has just arrived (null if none has), and deletes the guests that arrived too long ago. One stays
 * while it is open, was open last, or gives its captions to a user's run.
 */
export async function tidyGuests(context: RunContext, arrived: string | null): Promise<void> {
  const { scenarios, repository } = context;
  const { store } = repository;
  if (store === null) return;
  const lessons = scenarios.lessonStore;
  const guests = (await lessons.list()).filter(({ id }) => id.startsWith(GUEST_PREFIX));
  if (guests.length === 0) return;
  const now = Date.now();
  try {
    const known = visitsIn((await store.keyValue.read([GUEST_VISITS_KEY]))[0]);
    const visits = guests
      .map(({ id }) => [id, id === arrived ? now : (known.get(id) ?? now)] as const)
      .toSorted(([, one], [, other]) => other - one);
    const needed = await idsInUse(context, [arrived]);
    const kept = [];
    let links = 0;
    for (const [id, atMs] of visits) {
      // A version of the served file takes no link's place.
      if (!isServedLessonId(id)) links += 1;
      if (needed.has(id) || (links <= GUESTS_MAX && now - atMs < GUEST_DAYS * DAY_MS)) {
        kept.push([id, atMs]);
      } else {
        await lessons.delete(id);
        await deleteOutdatedRuns(context, id, null);
      }
    }
    await store.keyValue.write({ puts: [[GUEST_VISITS_KEY, JSON.stringify(kept)]], deletes: [] });
  } catch {
    // Storage failed, and the next visit tries again.
  }
}

/** Every save of the served file makes a guest, so the earlier ones go at once. A talk or a copy has its own lesson. */
export async function removeServedGuests(
  context: RunContext,
  kept: readonly string[],
): Promise<void> {
  const { scenarios, repository } = context;
  try {
    const needed = await idsInUse(context, kept);
    const ids = new Set([
      ...(await scenarios.lessonStore.list()).map(({ id }) => id),
      // Another window may have stored the run of a version again, after that version was deleted.
      ...repository.storedIds().map(scenarioIdOf),
    ]);
    for (const id of ids) {
      if (!isServedLessonId(id) || needed.has(id)) continue;
      await scenarios.lessonStore.delete(id);
      await deleteOutdatedRuns(context, id, null);
    }
  } catch {
    // Storage failed, and the next save tries again.
  }
}

/** `kept`, and the scenarios that are open, were open last, or give their captions to a user's run. */
async function idsInUse(
  { repository, runs }: RunContext,
  kept: readonly (string | null)[],
): Promise<ReadonlySet<string | null | undefined>> {
  await repository.refresh();
  return new Set([
    ...kept,
    scenarioIdOf((await repository.store?.lastOpened()) ?? ''),
    ...repository.summaries().map(({ scenarioId }) => scenarioId),
    ...repository.storedIds().map((runId) => runs.find(runId)?.open.run.scenarioId),
  ]);
}

/** The arrival time of each guest in ms. If the stored value is damaged, all guests count as new. */
function visitsIn(text: unknown): ReadonlyMap<unknown, number> {
  try {
    const entries = [...new Map(JSON.parse(String(text)) as [unknown, unknown][])];
    return new Map(entries.flatMap(([id, atMs]) => (typeof atMs === 'number' ? [[id, atMs]] : [])));
  } catch {
    return new Map();
  }
}
