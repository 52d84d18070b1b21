/** Each broker's row: its head, its log, and what it knows as a leader. */
import type { Highlight } from '#core/subject';
import { paragraph } from '#i18n/words';
import d from '#texts/descriptions';
import t from '#texts/stage';
import type { FrameData } from '#worker/protocol/index';
import { isIntroduced } from './attention';
import type { Bar, Head, Row, Watermark, Window } from './content';
import { describeBroker } from './describe';
import { nextOffsetOf, recordsOf } from './logs';
import {
  epochKnownBy,
  followersOf,
  isUnusable,
  pendingChanges,
  roleOf,
  slowestFollowers,
  type Broker,
} from './replicas';
import { headOf } from './status';

/** A step about one of these points at the rows of its brokers. */
const OF_ROWS: readonly Highlight[] = [
  'lag',
  'truncation',
  'isr',
  'leaderEpoch',
  'disk',
  'logDirs',
];

export function rowsOf(
  frame: FrameData,
  window: Window,
  pointed: readonly Highlight[],
): readonly Row[] {
  const { view, staging } = frame;
  const { isr, leader, replicas } = view.partition;
  const hasIsr = view.open && isIntroduced(frame, 'isr');
  return view.brokers.map((broker) => {
    const { brokerId, log } = broker;
    const role = roleOf(view, broker);
    const leads = role === 'leader' || role === 'deposed';
    const isUsable = !isUnusable(broker) && replicas.includes(brokerId);
    const hasWatermark = isUsable && isIntroduced(frame, 'highWatermark');
    const head = headOf(frame, broker);
    return {
      ...head,
      description: describeBroker(view, broker),
      outline: outlineOf(frame, head, pointed),
      inIsr: hasIsr && isr.includes(brokerId),
      crown: leads ? role : leader === brokerId ? 'absent' : null,
      epoch: staging.coloursEpochs && !isUnusable(broker) ? epochKnownBy(view, broker) : null,
      records: recordsOf(frame, broker, window),
      next: nextOffsetOf(frame, broker),
      note:
        log.endOffset < window.first && replicas.includes(brokerId)
          ? t().logEndsEarlier(log.endOffset)
          : null,
      watermark: hasWatermark ? watermarkOf(broker, role) : null,
      bars: hasWatermark && leads ? barsOf(frame, broker) : [],
    };
  });
}

function outlineOf(
  frame: FrameData,
  { broker, status }: Pick<Head, 'broker' | 'status'>,
  [highlight]: readonly Highlight[],
): Head['outline'] {
  const { view, subject } = frame;
  const isPending = pendingChanges(view).some(
    ({ brokerId, change }) => brokerId === broker && change !== 'removed',
  );
  if (isPending && isIntroduced(frame, 'isr')) return 'pending';
  const isSubject =
    highlight !== undefined && OF_ROWS.includes(highlight) && subject.brokers.includes(broker);
  // Of several brokers, only those with news stand out.
  return isSubject && (subject.brokers.length === 1 || status.tone !== 'plain')
    ? status.tone
    : null;
}

function watermarkOf({ brokerId, highWatermark, log }: Broker, role: string): Watermark {
  const flag = { text: t().highWatermark(highWatermark), tone: 'plain' } as const;
  if (role === 'leader')
    return {
      offset: highWatermark,
      flag,
      selection: { kind: 'highWatermark' },
      description: d().leaderWatermark(highWatermark),
    };
  return {
    // MiniKafka's replicas share one high watermark, which can be beyond a follower's log.
    offset: Math.min(highWatermark, log.endOffset),
    flag: role === 'deposed' ? flag : null,
    selection: null,
    description: d().replicaWatermark(brokerId, highWatermark),
  };
}

function barsOf({ view }: FrameData, leader: Broker): readonly Bar[] {
  const slowest = slowestFollowers(view, leader);
  return followersOf(view, leader).map(({ brokerId, offset, counts }) => {
    const state = slowest.includes(brokerId) ? 'holdsBack' : counts ? 'counts' : 'outside';
    return {
      follower: brokerId,
      to: offset,
      state,
      selection: null,
      description: paragraph([
        offset === null
          ? d().noProgress(leader.brokerId, brokerId)
          : d().progress(leader.brokerId, brokerId, offset),
        ...{ holdsBack: [d().holdsBack], outside: [d().doesNotCount], counts: [] }[state],
      ]),
    };
  });
}
