import type { BrokerId, Offset } from '../../../../core/ids';
import { brokerOf } from '../../../../core/view';
import { clamp, type Box, type Point } from '../../../ui/layout/geometry';
import { descriptions as d } from '../messages/descriptions';
import { stage as t } from '../messages/stage';
import { between } from './between';
import { boundaryX, type Columns } from './columns';
import { brokerRecedes, isLeftOut, recedes, type Emphasis } from './emphasis';
import { labelSize, type Label } from './labels';
import { laneOf, type StageLayout } from './layout';
import { actingLeader, followersOf, isUnusable, slowestFollowers, type View } from './replicas';

/** A replica's high watermark: a pole with a flag on the leader, a thin tick elsewhere. */
export interface Watermark {
  readonly brokerId: BrokerId;
  /** Fractional while it slides. */
  readonly offset: number;
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  readonly flag: Label | null;
  readonly receded: boolean;
  readonly tooltip: string;
}

/** The leader's view of a follower, under the leader's log. */
export interface Pin {
  readonly follower: BrokerId;
  readonly leader: BrokerId;
  readonly offset: Offset;
  readonly state: 'in-sync' | 'slowest' | 'outside';
  /** Its fetch waits at the leader for data. */
  readonly hollow: boolean;
  readonly receded: boolean;
  /** The point at its offset, and its head, which makes way for other pins. */
  readonly tip: Point;
  readonly box: Box;
  readonly description: string;
}

/** Two states of the cluster and how far the picture is from one to the other. */
export interface Slide {
  readonly from: View;
  readonly to: View;
  readonly change: number;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly emphasis: Emphasis;
}

const FLAG = { tone: 'accent', look: 'flag' } as const;
const RECEDED_FLAG = { tone: 'ink2', look: 'tag' } as const;

export function labelPadding({ spacious }: StageLayout): number {
  return spacious ? 9 : 2;
}

function isHidden(emphasis: Emphasis): boolean {
  return emphasis.withheld.includes('highWatermark') || isLeftOut(emphasis, 'highWatermark', 'lag');
}

export function watermarksOf({
  from,
  to,
  change,
  layout,
  columns,
  emphasis,
}: Slide): readonly Watermark[] {
  if (isHidden(emphasis)) return [];
  const leader = actingLeader(to);
  return to.brokers.flatMap((broker) => {
    const { brokerId, highWatermark } = broker;
    const lane = laneOf(layout, brokerId);
    if (lane === undefined || isUnusable(broker) || !to.partition.replicas.includes(brokerId))
      return [];
    const previous = brokerOf(from, brokerId)?.highWatermark ?? highWatermark;
    const offset = between({ from: previous, to: highWatermark }, change);
    const x = boundaryX(columns, offset);
    // While it passes a record, it runs along that record's top.
    const isLifted = !Number.isInteger(offset);
    const bottom = lane.cellY + (isLifted ? -2 : columns.cellHeight + 2);
    const receded =
      recedes(emphasis, 'highWatermark') ||
      (broker !== leader && brokerRecedes(emphasis, brokerId));
    const common = { brokerId, offset, x, bottom, receded };
    if (broker !== leader) {
      const tooltip = d().replicaWatermark(brokerId, highWatermark);
      return { ...common, top: lane.cellY - (isLifted ? 9 : 3), flag: null, tooltip };
    }
    const words = t().highWatermark(change < 0.5 ? previous : highWatermark);
    const text =
      highWatermark < columns.first - 1
        ? `← ${words}`
        : highWatermark > columns.end
          ? `${words} →`
          : words;
    const lines = [{ text, bold: !receded, tone: 'ink2' } as const];
    const size = labelSize([{ text, bold: true }], { padding: Math.min(7, labelPadding(layout)) });
    // The flag leaves the space above the broker's name to the ISR's label, and on a phone the right edge to the signs of faults.
    const max = layout.log.x + layout.log.width + (layout.stacked ? -4 : 8) - size.width;
    const limits = { min: Math.min(columns.x - 7, max), max };
    const y = Math.min(lane.box.y - size.height + 7, lane.cellY - size.height - 5);
    const tooltip = d().leaderWatermark(highWatermark);
    const box = { x: clamp(x - size.width / 2, limits), y, ...size };
    return {
      ...common,
      top: y + size.height - 1,
      flag: {
        key: 'flag',
        testId: 'flag',
        box,
        lines,
        tooltip,
        ...(receded ? RECEDED_FLAG : FLAG),
      },
      tooltip,
    };
  });
}

export function pinsOf({ from, to, change, layout, columns, emphasis }: Slide): readonly Pin[] {
  const receded = recedes(emphasis, 'highWatermark');
  if (isHidden(emphasis)) return [];
  const pins = restingPins(to, layout, columns).map((pin) => ({ ...pin, receded }));
  if (change === 1) return pins;
  const earlier = restingPins(from, layout, columns);
  return pins.map((pin) => {
    const was = earlier.find((each) => each.follower === pin.follower);
    if (was?.leader !== pin.leader) return pin;
    return {
      ...pin,
      tip: { ...pin.tip, x: between({ from: was.tip.x, to: pin.tip.x }, change) },
      box: { ...pin.box, x: between({ from: was.box.x, to: pin.box.x }, change) },
    };
  });
}

function restingPins(
  view: View,
  layout: StageLayout,
  columns: Columns,
): readonly Omit<Pin, 'receded'>[] {
  const lane = laneOf(layout, view.partition.leader);
  if (lane === undefined) return [];
  const slowest = slowestFollowers(view);
  const followers = followersOf(view)
    .flatMap(({ offset, ...rest }) => (offset === null ? [] : [{ ...rest, offset }]))
    .sort((one, other) => one.offset - other.offset);
  const height = 2 * layout.pinRadius;
  const digits = Math.max(...followers.map(({ brokerId }) => `${brokerId}`.length));
  const width = Math.max(height, digits * 9 + 6);
  const tips = followers.map(({ offset }) => boundaryX(columns, offset));
  const heads = spread(tips, {
    distance: width + 2,
    min: columns.x - (view.zones === undefined ? 26 : 0),
    max: layout.width - width / 2 - 2,
  });
  const y = lane.cellY + columns.cellHeight;
  return followers.map(({ brokerId, offset, counts, waitingFetch }, index) => {
    const state = slowest.includes(brokerId) ? 'slowest' : counts ? 'in-sync' : 'outside';
    const meaning = { slowest: d().pinSlowest, outside: d().pinOutside, 'in-sync': '' }[state];
    const waiting = waitingFetch === null ? '' : d().pinWaiting(waitingFetch.leaderEpoch);
    return {
      follower: brokerId,
      leader: lane.brokerId,
      offset,
      state,
      hollow: waitingFetch !== null,
      tip: { x: tips[index] ?? 0, y: y + 1 },
      box: { x: (heads[index] ?? 0) - width / 2, y: y + (height > 20 ? 9 : 3), width, height },
      description: [d().pin(brokerId, offset), waiting, meaning].filter(Boolean).join(' '),
    };
  });
}

/** Moves ascending positions at least `distance` apart. Each crowd stays centred on where its members want to be. */
function spread(
  wanted: readonly number[],
  { distance, min, max }: { distance: number; min: number; max: number },
): readonly number[] {
  const crowds: { count: number; sum: number }[] = [];
  const startOf = ({ count, sum }: (typeof crowds)[number]): number =>
    clamp(sum / count - ((count - 1) * distance) / 2, { min, max: max - (count - 1) * distance });
  for (const position of wanted) {
    let crowd = { count: 1, sum: position };
    for (let last = crowds.at(-1); last !== undefined; last = crowds.at(-1)) {
      if (startOf(last) + last.count * distance <= startOf(crowd)) break;
      crowds.pop();
      crowd = { count: last.count + crowd.count, sum: last.sum + crowd.sum };
    }
    crowds.push(crowd);
  }
  return crowds.flatMap((crowd) =>
    Array.from({ length: crowd.count }, (_, index) => startOf(crowd) + index * distance),
  );
}
