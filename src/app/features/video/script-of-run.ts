import { FAULT_MARKS, type VideoScript } from './layout/script';
import { lessonEnding } from '../lesson/messages/lesson-ending';
import { scenarioOf } from '../../run/scenario-of';
import type { Session } from '../../run/session.svelte';

/** More columns than any scenario has frames: nothing of the overview is thinned. */
const EVERY_FRAME = 100_000;

/** The video script of the open run; null if no run is open. Throws if the worker rejects a request. */
export async function scriptOfRun(session: Session): Promise<VideoScript | null> {
  const { run } = session;
  if (run === null) return null;
  const { catalogue } = await session.request({ type: 'catalogue' });
  const known = run.scenarioId === null ? null : scenarioOf(catalogue, run.scenarioId);
  const own = { id: known?.id ?? 'run', number: '', title: run.title, summary: '' };
  const { sentences } = await session.request({
    type: 'sentences',
    from: 0,
    to: run.frames,
  });
  const { durations } = await session.request({ type: 'durations', from: 0, to: run.frames });
  const { overview } = await session.request({ type: 'overview', columns: EVERY_FRAME });
  const takeaway = run.isOwn ? undefined : run.conclusion?.takeaway;
  return {
    takeaway: takeaway === undefined ? undefined : lessonEnding().takeaway(takeaway),
    scenario: known === null || run.isOwn ? own : known,
    modelTitle: run.modelTitle,
    frames: sentences,
    durations,
    beats: run.beats,
    questions: run.questions,
    faults: overview.marks.filter(({ mark }) => FAULT_MARKS.has(mark)).map(({ frame }) => frame),
  };
}
