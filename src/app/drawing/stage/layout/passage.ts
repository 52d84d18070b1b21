/**
 * Between two stills of a lesson, the stage shows what those stills show and what travels. Both are laid out, and a
 * mark that neither of them has is left out on the way.
 */
import type { Ms } from '../../../../core/ids';
import type { FrameData } from '../../../../worker/protocol';
import { frameAt } from './countdown';
import { emphasisOf, type Emphasis, type PassageEnd } from './emphasis';
import type { StageLayout } from './layout';
import { sceneOf } from './scene';
import { rowMark } from './stage-cards';
import { trafficOf } from './traffic';

const known = new WeakMap<FrameData, { layout: StageLayout; end: PassageEnd }>();

/** The emphasis of a frame with the marks of its two stills, if it is on the way between them. */
export function withEnds(
  emphasis: Emphasis,
  { passage }: FrameData,
  layout: StageLayout,
): Emphasis {
  if (!emphasis.isPassing || passage === undefined) return emphasis;
  return { ...emphasis, ends: [passage.to, passage.from].map((still) => endOf(still, layout)) };
}

function endOf(frame: FrameData, layout: StageLayout): PassageEnd {
  const kept = known.get(frame);
  if (kept?.layout === layout) return kept.end;
  const emphasis = emphasisOf({ frame, shown: frame, internals: layout.internals, isAtRest: true });
  const { still, ground, lines } = sceneOf(frame, layout, emphasis);
  const { flights } = frame.transition;
  const { ways } = trafficOf({ frame, shown: frame, flights, emphasis, ground, lines });
  const marks = [
    ...still.labels.map(({ key }) => key),
    ...still.cards.flatMap(({ name, rows }) => [
      name,
      ...rows.map(({ key }) => rowMark(name, key)),
    ]),
    ...still.lanes.flatMap(({ brokerId, box, hasEpoch }) => [
      ...(hasEpoch === true ? [`epoch ${brokerId}`] : []),
      ...(still.pending.includes(box) ? [`pending ${brokerId}`] : []),
    ]),
    ...ways.map(({ messageId }) => `message ${messageId}`),
  ];
  const end = {
    emphasis,
    marks,
    ways: ways.map(({ key, path, labelBox }) => ({
      key,
      path,
      label: labelBox,
    })),
  };
  known.set(frame, { layout, end });
  return end;
}

/** What is drawn on the way to `frame`: the state of `shown`, with its countdowns at `nowMs` and the news of the whole passage. */
export function drawnFrame(given: {
  frame: FrameData;
  shown: FrameData;
  nowMs: Ms | null;
  isPassing: boolean;
}): FrameData {
  const { frame, shown, nowMs, isPassing } = given;
  const { passage } = frame;
  const drawn = nowMs === null ? shown : frameAt({ before: shown, after: frame.view, nowMs });
  if (!isPassing || passage === undefined) return drawn;
  const soFar = shown.index > passage.from.index ? shown.passage?.subject : undefined;
  return { ...drawn, subject: soFar ?? { ...passage.subject, events: [], arrivals: [] } };
}
