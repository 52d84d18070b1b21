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
  const rows = view.brokers.map((broker): Row => {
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
      bars:
        isIntroduced(frame, 'highWatermark') && (leads || leader === brokerId)
          ? barsOf(frame, broker, leads && isUsable)
          : [],
    };
  });
  // Outlines on more than two rows would point at nothing, so the leader's stands for them.
  const isPointedAt = ({ outline }: Row): boolean => outline !== null && outline !== 'pending';
  return rows.filter(isPointedAt).length > 2
    ? rows.map((row) =>
        isPointedAt(row) && row.broker !== leader ? { ...row, outline: null } : row,
      )
    : rows;
}

function outlineOf(
  frame: FrameData,
  { broker, status }: Pick<Head, 'broker' | 'status'>,
  [highlight]: readonly Highlight[],
): Head['outline'] {
  const { view, subject, event, staging } = frame;
  const isPending = pendingChanges(view).some(
    ({ brokerId, change }) => brokerId === broker && change !== 'removed',
  );
  if (isPending && isIntroduced(frame, 'isr')) return 'pending';
  const isSubject =
    highlight !== undefined && OF_ROWS.includes(highlight) && subject.brokers.includes(broker);
  const { verdict, decider, frame: decidedAt } = frame.rule;
  const isNews = highlight !== undefined && decidedAt !== null && frame.asked === undefined;
  const isOfRequest = isNews && ['produce', 'fetch', 'read'].includes(highlight);
  if (isOfRequest && verdict.kind === 'rejects' && decider === broker) return 'bad';
  if (
    subject.isNamed &&
    staging.use === 'free play' &&
    event.type === 'NodeChanged' &&
    event.node === broker
  )
    return status.tone;
  if (!isSubject) return null;
  // Of several brokers, only those that join or leave the ISR stand out, or else those with news.
  if (isNews && 'brokers' in verdict && verdict.kind !== 'assigns' && subject.brokers.length > 1) {
    const joins = verdict.kind === 'adds' || verdict.kind === 'proposesAddition';
    if (!verdict.brokers.includes(broker)) return null;
    return joins ? 'ok' : status.tone === 'bad' ? 'bad' : 'warn';
  }
  return subject.brokers.length === 1 || status.tone !== 'plain' ? status.tone : null;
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

/** A leader that is down, or has not learned of its election, knows nothing of its followers. */
function barsOf({ view }: FrameData, leader: Broker, isLeading: boolean): readonly Bar[] {
  const slowest = slowestFollowers(view, leader);
  return followersOf(view, leader).map(({ brokerId, offset: known, counts }) => {
    const offset = isLeading ? known : null;
    const own = slowest.includes(brokerId) ? 'holdsBack' : counts ? 'counts' : 'outside';
    const state = isLeading ? own : 'counts';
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
