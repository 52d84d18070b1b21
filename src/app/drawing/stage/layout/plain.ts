/** The stage for a reader who knows no Kafka term: the lanes fill it, and nothing is labelled but the brokers. */
import type { FrameData } from '../../../../worker/protocol';
import { columnsOf } from './columns';
import { emphasisOf } from './emphasis';
import { laneMark } from './lanes';
import { laneOf, stageLayout, type StageSize } from './layout';
import type { Still } from './scene';

export function plainScene(frame: FrameData, size: Pick<StageSize, 'width' | 'height'>) {
  const brokers = frame.view.brokers.map(({ brokerId }) => brokerId);
  const layout = stageLayout({ ...size, brokers, isPlain: true });
  const columns = columnsOf(frame, layout);
  const emphasis = {
    ...emphasisOf({ frame, shown: frame, internals: [], isAtRest: true, isOverview: true }),
    added: [],
    withheld: ['highWatermark', 'heartbeats'] as const,
  };
  const lanes = frame.view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    if (lane === undefined) return [];
    return { ...laneMark({ frame, layout, columns, lane, broker, emphasis }), slot: null };
  });
  const still: Still = {
    lanes,
    ruler: [],
    miniMap: null,
    cards: [],
    links: [],
    pending: [],
    formerWatermark: null,
    labels: [],
    isIsrReceded: false,
  };
  return { layout, columns, emphasis, still };
}

export type PlainScene = ReturnType<typeof plainScene>;
