import { brokerOf } from '../../../../../core/view';
import type { Moment } from '../../../../run/moment';
import type { LaneLayout } from '../layout';
import { clamp, middleOf, rightOf, type Point } from '../../../../ui/layout/geometry';
import { textWidth } from '../../../../ui/layout/text';
import type { KafkaLayout } from './layout';
import { followerStateOf, leaderSide, spanText } from './registered';
import { kafkaStage as t } from '../../messages/kafka-stage';

/** What the leader knows of one follower. */
export interface FollowerStateMark {
  readonly title: (Point & { readonly text: string }) | null;
  readonly ring: Point & { readonly r: number };
  /** Part of replica.lag.time.max.ms since it was caught up; null: it has not fetched in this epoch. */
  readonly fraction: number | null;
  /** Out of sync (SH-2): its time is over, and its log does not end where the leader's does. */
  readonly late: boolean;
  readonly end: Point & { readonly text: string };
  readonly age: Point & { readonly text: string };
  readonly font: number;
}

/** Least height of a lane, unscaled, in which the book has a title. */
const TITLED_HEIGHT = 76;

/** The leader's book on the follower of a lane; null in the leader's lane and without a leader. */
export function followerStateMark(
  { frame: { view } }: Moment,
  layout: KafkaLayout,
  lane: LaneLayout,
): FollowerStateMark | null {
  const side = leaderSide(view);
  const entry = followerStateOf(view, lane.brokerId);
  if (side === null || entry === null || layout.channel.width === 0) return null;
  const k = layout.scale;
  const x = layout.channel.x + 6 * k;
  const r = (layout.compact ? 6 : 7.5) * k;
  const known = entry.logEndOffset !== null;
  const age = Math.max(0, view.nowMs - entry.lastCaughtUpMs);
  const max = view.settings.replicaLagTimeMaxMs;
  const level = entry.logEndOffset === brokerOf(view, side.brokerId)?.log.endOffset;
  const font = 11 * k;
  const middle = middleOf(lane.box);
  const roomy = layout.channel.width > 88 * k;
  // Without its title, the book's LEO reads as a second one of the follower.
  const titled = !layout.compact || lane.box.height >= TITLED_HEIGHT * k;
  const ringY = middle - (titled ? 1 : 7) * k;
  const ageX = roomy ? x + 2 * r + 8 * k : x;
  const room = layout.channel.x + layout.channel.width - ageX - 1 * k;
  const fits = (text: string): boolean => textWidth(text, { size: font }) <= room;
  const ageText = !known
    ? [t().noFetchYet, t().noFetch, t().none].find(fits)
    : entry.lastCaughtUpMs <= 0
      ? [t().neverCaughtUp, t().notLevel, t().never].find(fits)
      : [t().ago(spanText(age)), spanText(age)].find(fits);
  const endX = x + 2 * r + 8 * k;
  const end = `${entry.logEndOffset ?? '?'}`;
  const named = endX + textWidth(`LEO ${end}`, { size: font, mono: true }) <= rightOf(lane.box);
  return {
    title: titled ? { x, y: ringY - 15 * k, text: t().inSBook(side.brokerId) } : null,
    ring: { x: x + r + 1.5 * k, y: ringY, r },
    fraction: known ? clamp(max === 0 ? 1 : age / max, { min: 0, max: 1 }) : null,
    late: age > max && !level && (known || side.internals.isr.includes(lane.brokerId)),
    end: {
      x: endX,
      y: ringY + font * 0.36,
      text: named ? `LEO ${end}` : end,
    },
    age: {
      x: roomy ? x + 2 * r + 8 * k : x,
      y: ringY + (roomy ? 17 : 20) * k,
      text: ageText ?? '',
    },
    font,
  };
}
