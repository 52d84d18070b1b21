import type { FrameIndex } from '../../core/ids';
import { isrMark, markByType, SHARED_MARKS } from '../../engine/event-marks';
import type { Mark } from '../../engine/mark';
import type { ModelRows } from '../../engine/rows';
import type { MiniKafkaEvent } from './events';

const MARKS: Readonly<Record<Exclude<MiniKafkaEvent['type'], 'IsrChanged'>, Mark>> = {
  ...SHARED_MARKS,
  ClusterClosed: 'closed',
  FetchRejected: 'fetchFailed',
  IsrUnchanged: 'isrKept',
  LeaderElected: 'elected',
  PromotionRejected: 'rejected',
  ReplicaRejoined: 'rejoined',
  RecordsRead: 'read',
  ReadRejected: 'rejected',
  ProducerEpochRegistered: 'producer',
  ProducerOpened: 'producer',
  ProducerRejected: 'rejected',
};

/** The timeline's mark for a frame. */
export function markOf(rows: ModelRows, at: FrameIndex): Mark {
  if (rows.kinds.at(at) === 'IsrChanged') return isrMark(rows, at) ?? 'isrGrew';
  return markByType(MARKS, rows, at);
}
