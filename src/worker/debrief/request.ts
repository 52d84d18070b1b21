import type { TrackHandle } from '#engine/track-handle';
import type { Language } from '#i18n/languages';
import { chosen } from '#i18n/messages';
import { loadModel } from '#models/load';
import type { Account, DebriefQuery, DebriefReport, Remedy } from '../protocol';
import { DebriefCase } from './debrief-case';
import type { Work } from './replays';

/** How long one request computes. The page asks again for as long as it wants more, so frames never wait for long. */
const SLICE_MS = 40;

/** The parts of a debrief in one language, as far as they are known. */
interface Telling {
  readonly language: Language;
  readonly debrief: DebriefReport['debrief'];
  readonly work: Work<void>;
  account: Account | null;
  remedy: Remedy | null;
  isDone: boolean;
}

/** The newest debrief of each run. */
const newest = new WeakMap<TrackHandle, { key: string; own: DebriefCase; telling: Telling }>();

/** All that is known of a debrief. With `resumesReplays`, its replays first go on for a moment. */
export async function debriefResponse(
  track: TrackHandle,
  { query, resumesReplays }: { query: DebriefQuery; resumesReplays: boolean },
): Promise<DebriefReport & { readonly type: 'debrief' }> {
  const key = JSON.stringify([query, track.commands.length, track.frameCount]);
  let known = newest.get(track);
  if (known?.key !== key || known.telling.language !== chosen().language) {
    const own = known?.key === key ? known.own : new DebriefCase(track, query);
    known = { key, own, telling: await tell(own, track.modelId) };
    newest.set(track, known);
  }
  const { telling } = known;
  const endMs = performance.now() + SLICE_MS;
  try {
    while (resumesReplays && !telling.isDone && performance.now() < endMs)
      telling.isDone = telling.work.next().done === true;
  } catch (error) {
    // Work that has thrown would pass for finished.
    newest.delete(track);
    throw error;
  }
  const { debrief, account, remedy, isDone } = telling;
  return { type: 'debrief', debrief, account, remedy, isDone };
}

async function tell(own: DebriefCase, modelId: string): Promise<Telling> {
  const model = await loadModel(modelId);
  function* work(): Work<void> {
    telling.account = yield* own.account();
    telling.remedy = yield* own.remedy(model);
  }
  const debrief = own.debrief();
  const { language } = chosen();
  const telling: Telling = {
    language,
    debrief,
    work: work(),
    account: null,
    remedy: null,
    isDone: debrief === null,
  };
  return telling;
}
