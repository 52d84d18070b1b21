/** The home page's pictures. Their runs are replayed for one response, and never opened or stored. */
import { CLUSTER_COLUMNS } from '../../engine/window';
import { frameData } from '../frames/frame-data';
import { scriptOf } from '../frames/subject/script';
import type { OrderAcks } from '../protocol/home';
import { replay } from '../runs/replay';
import type { RunContext } from '../runs/run-context';
import { scenarioRun } from '../storage/run';
import { notFound } from '../validation/rejection';
import { orderStills } from './order';

export async function orderRun(_context: RunContext, { acks }: { acks: OrderAcks }) {
  return { type: 'orderRun', stills: await orderStills(acks) } as const;
}

/** A lesson's key step is the one that answers its first question. */
export async function lessonPicture(
  { scenarios }: RunContext,
  { scenarioId }: { scenarioId: string },
) {
  const lesson = await scenarios.find(scenarioId);
  if (lesson === null) throw notFound('scenario', scenarioId);
  const track = await replay(scenarioRun(lesson));
  const asked = lesson.steps.findIndex(({ question }) => question !== undefined);
  const step =
    lesson.steps.findIndex(({ beat }, index) => index >= asked && beat !== undefined) + 1;
  const frame = frameData(track, track.frame(track.lastFrameOf(step)), {
    columns: CLUSTER_COLUMNS,
    script: scriptOf(lesson, track, lesson.steps.length),
  });
  return { type: 'lessonPicture', frame } as const;
}
