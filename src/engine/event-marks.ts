import type { NodeChanged } from '../models/kafka/events';
import type { BrokerRegistrationChanged } from '../models/kafka/controller-events';
import type { EventType } from '../core/event';
import type { FrameIndex } from '../core/ids';
import type { Rows } from './rows';

/** Kinds of event marks on the timeline, the most telling first: it stands for its column. */
const MARKS = [
  'leaderless',
  'elected',
  'truncated',
  'crashed',
  'isrShrank',
  'unknown',
  'refused',
  'paused',
  'fetchFailed',
  'controllerRefused',
  'isrGrew',
  'started',
  'fenced',
  'open',
  'closed',
  'rejoined',
  'link',
  'rejected',
  'proposed',
  'unfenced',
  'registered',
  'configured',
  'learned',
  'waiting',
  'acknowledged',
  'highWatermark',
  'append',
  'unanswered',
  'sent',
  'read',
  'producer',
  'settled',
  'isrKept',
  'answered',
  'progressed',
  'clock',
  'fetch',
  'routine',
] as const;

/** Kind of an event mark on the timeline. */
export type Mark = (typeof MARKS)[number];

/** Kinds whose mark says what changed: a row's leader, ISR or change. */
type ToldByRow = 'IsrChanged' | 'PartitionChanged' | 'NodeChanged' | 'BrokerRegistrationChanged';

const MARK_OF: Readonly<Record<Exclude<EventType, ToldByRow>, Mark>> = {
  ClusterOpened: 'open',
  ClusterClosed: 'closed',
  RecordsAppended: 'append',
  ProduceWaiting: 'waiting',
  ProduceAcknowledged: 'acknowledged',
  ProduceRejected: 'refused',
  ProduceFailed: 'unknown',
  ProduceAbandoned: 'unknown',
  FollowerFetched: 'fetch',
  FetchRejected: 'fetchFailed',
  LogTruncated: 'truncated',
  IsrUnchanged: 'isrKept',
  HighWatermarkAdvanced: 'highWatermark',
  LeaderElected: 'elected',
  PromotionRejected: 'rejected',
  ReplicaRejoined: 'rejoined',
  ClockAdvanced: 'clock',
  RecordsRead: 'read',
  ReadRejected: 'rejected',
  ProducerEpochRegistered: 'producer',
  ProducerOpened: 'producer',
  ProducerRejected: 'rejected',
  CommandRejected: 'rejected',
  CommandNotApplicable: 'rejected',
  ProduceSent: 'sent',
  FetchAnswered: 'fetch',
  FollowerProgressed: 'progressed',
  FollowerHighWatermarkMoved: 'progressed',
  FetchFailed: 'fetchFailed',
  IsrChangeProposed: 'proposed',
  AlterPartitionAnswered: 'controllerRefused',
  AlterPartitionFailed: 'controllerRefused',
  IsrCommitted: 'settled',
  RegistrationRefused: 'controllerRefused',
  BecameLeader: 'learned',
  BecameFollower: 'learned',
  ConfigChanged: 'configured',
  ElectionAnswered: 'answered',
  LinkChanged: 'link',
  MessageChanged: 'link',
  ClientAnswered: 'read',
  RunEnded: 'clock',
  Routine: 'routine',
};

/** Marks of a process and of a broker's registration, by what changed. */
const MARK_OF_CHANGE: Readonly<Record<string, Mark>> = {
  crashed: 'crashed',
  logLost: 'crashed',
  cleanFileLost: 'crashed',
  paused: 'paused',
  stopping: 'paused',
  stopped: 'paused',
  resumed: 'started',
  started: 'started',
  fenced: 'fenced',
  shuttingDown: 'registered',
  unregistered: 'fenced',
  registered: 'unfenced',
  unfenced: 'unfenced',
} satisfies Record<(NodeChanged | BrokerRegistrationChanged)['change'], Mark>;

/** The mark of frame `at`. */
function markAt(rows: Rows, at: FrameIndex): Mark {
  const kind = rows.kinds[at] ?? 'CommandNotApplicable';
  const change = rows.changes[at];
  switch (kind) {
    case 'IsrChanged':
      return isrMark(rows, at) ?? 'isrGrew';
    case 'PartitionChanged':
      return leaderMark(rows, at) ?? isrMark(rows, at) ?? 'registered';
    case 'NodeChanged':
    case 'BrokerRegistrationChanged':
      return MARK_OF_CHANGE[change ?? ''] ?? 'registered';
    default:
      return change === 'sent' || change === 'unanswered' ? change : MARK_OF[kind];
  }
}

/** Somebody else leads, or nobody does; null when the leader stayed, also where a shrink raised its epoch. */
function leaderMark({ leaders }: Rows, at: FrameIndex): Mark | null {
  const leader = leaders[at] ?? null;
  if (leader === (leaders[at - 1] ?? null)) return null;
  return leader === null ? 'leaderless' : 'elected';
}

/** Whether the ISR lost somebody or only grew; null when it stayed. */
function isrMark({ isrMasks }: Rows, at: FrameIndex): Mark | null {
  const was = isrMasks[at - 1] ?? 0;
  const is = isrMasks[at] ?? 0;
  if (was === is) return null;
  return (was & ~is) === 0 ? 'isrGrew' : 'isrShrank';
}

const PRIORITY = new Map<Mark, number>(MARKS.map((mark, index) => [mark, index]));

/** The mark of every frame; with more frames than `columns` the most telling one of each column. */
export function eventMarks(
  rows: Rows,
  columns: number,
): readonly { frame: FrameIndex; mark: Mark }[] {
  const frames = rows.kinds.length;
  if (frames <= columns) {
    return Array.from({ length: frames }, (_, frame) => ({ frame, mark: markAt(rows, frame) }));
  }
  return Array.from({ length: columns }, (_, column) => {
    const to = Math.floor(((column + 1) * frames) / columns);
    let best = { frame: 0, mark: 'fetch' as Mark, priority: Infinity };
    for (let frame = Math.floor((column * frames) / columns); frame < to; frame += 1) {
      const mark = markAt(rows, frame);
      const priority = PRIORITY.get(mark) ?? 0;
      if (priority < best.priority) best = { frame, mark, priority };
    }
    return { frame: best.frame, mark: best.mark };
  });
}
