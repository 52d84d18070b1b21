/** A simplified stage for a reader who knows no Kafka terms. The brokers' rows fill it, and only the brokers are labelled. */
import type { FrameData } from '#worker/protocol/index';
import { columnsOf } from './columns';
import { crownOf } from './crown';
import { emphasisOf } from './emphasis';
import { enclosurePath } from './enclosure';
import { laneMark } from './lanes';
import { stageLayout, type StageSize } from './layout';
import { laneOf } from './regions';
import { EMPTY_PICTURE } from './picture';

/** The logs have space for this many records and an empty slot. */
const RECORDS = 4;

export function plainScene(frame: FrameData, size: Pick<StageSize, 'width' | 'height'>) {
  const brokers = frame.view.brokers.map(({ brokerId }) => brokerId);
  const layout = stageLayout({
    ...size,
    brokers,
    isPlain: true,
    hasClients: false,
    longestLog: RECORDS,
  });
  const columns = columnsOf(frame, layout);
  const emphasis = {
    ...emphasisOf({ frame, flights: [], isStop: false, isLeadIn: false }, []),
    coloursEpochs: false,
    added: [],
    withheld: ['highWatermark', 'heartbeats'] as const,
  };
  const lanes = frame.view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    if (lane === undefined) return [];
    return { ...laneMark({ frame, layout, columns, lane, broker, emphasis }), slot: null };
  });
  const { isr } = frame.view.partition;
  const enclosure = enclosurePath(layout, lanes, { from: isr, to: isr, change: 1 });
  const picture = { ...EMPTY_PICTURE, enclosure, lanes, crown: crownOf(frame.view, layout) };
  return { layout, columns, isr, picture };
}

export type PlainScene = ReturnType<typeof plainScene>;
