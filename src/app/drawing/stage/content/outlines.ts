/** Chooses the rows that an outline points at. */
import type { BrokerId } from '#core/ids';
import type { Highlight } from '#core/subject';
import type { FrameData } from '#worker/protocol/index';
import type { Keyframe } from '../motion/keyframe';
import { isFreeStep, isIntroduced, pointedAt, type Attention } from './attention';
import type { Row, RuleCard } from './content';
import { pendingChanges, slowestFollowers } from './replicas';

/** A step about one of these points at the rows of its brokers. */
const OF_ROWS: readonly Highlight[] = [
  'lag',
  'truncation',
  'isr',
  'leaderEpoch',
  'disk',
  'logDirs',
];
/** Outlines on more rows would point at nothing. */
const OUTLINES_MAX = 2;

/** The brokers that a fault has just hit, or else those that the frame's rule names. */
function namedIn({ event, rule: { verdict, decider, checks } }: FrameData): readonly BrokerId[] {
  if (event.type === 'NodeChanged') return typeof event.node === 'number' ? [event.node] : [];
  if ('broker' in verdict) return [verdict.broker];
  if ('brokers' in verdict) return verdict.kind === 'assigns' ? [] : verdict.brokers;
  if (verdict.kind === 'rejects') return typeof decider === 'number' ? [decider] : [];
  return checks.flatMap((check) => ('left' in check ? check.left : check).broker ?? []);
}

/** A row that the rule card is about has the card's colour. In a lesson, the author's subject says which rows may have an outline. */
export function outlined(
  rows: readonly Row[],
  keyframe: Keyframe,
  attention: Attention,
  rule: RuleCard | null,
): readonly Row[] {
  const { frame } = keyframe;
  const { view, subject, asked } = frame;
  const [highlight] = pointedAt(keyframe, attention);
  const isFree = isFreeStep(keyframe);
  const isOfRows =
    highlight !== undefined && (OF_ROWS.includes(highlight) || (isFree && highlight === 'network'));
  const subjects = isOfRows ? subject.brokers : [];
  const isRejection = highlight !== undefined && frame.rule.verdict.kind === 'rejects';
  const named = (rule !== null && asked === undefined ? namedIn(frame) : []).filter(
    (broker) => isFree || isRejection || subjects.includes(broker),
  );
  const unusual = rows.filter(
    ({ broker, status }) =>
      subjects.includes(broker) && (subjects.length === 1 || status.tone !== 'plain'),
  );
  const chosen = named.length > 0 ? named : unusual.map(({ broker }) => broker);
  const pending = isIntroduced(frame, 'isr')
    ? pendingChanges(view).filter(({ change }) => change !== 'removed')
    : [];
  const slowest = slowestFollowers(view);
  return rows.map((row) => {
    const { broker, status } = row;
    if (pending.some(({ brokerId }) => brokerId === broker)) return { ...row, outline: 'pending' };
    const isPointedAt =
      chosen.includes(broker) &&
      (chosen.length <= OUTLINES_MAX || broker === view.partition.leader);
    if (
      isFree &&
      chosen.length === 0 &&
      highlight === 'highWatermark' &&
      slowest.includes(broker) &&
      slowest.length <= OUTLINES_MAX
    )
      return { ...row, outline: 'warn' };
    return isPointedAt
      ? { ...row, outline: rule && named.length > 0 ? rule.tone : status.tone }
      : row;
  });
}
