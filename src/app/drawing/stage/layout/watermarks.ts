/**
 * Draws the high watermark as a minimum. Under a leader's log, one bar for each follower ends at the offset of its last fetch, and
 * the high watermark's line is at the end of the shortest bar of the in-sync followers.
 *
 *              [High watermark 1]
 *               a  |  b    _
 *     broker 2 ====|=====
 *     broker 3 ====|
 */
import { leaderMinIsrOf, type FrameView } from '#core/view';
import { bottomOf, clamp, middleOf, type Box } from '../../../ui/layout/geometry';
import type { BrokerId } from '#core/ids';
import { paragraph } from '#i18n/words';
import d from '#texts/descriptions';
import t from '#texts/stage';
import { boundaryX, hasBoundary } from './columns';
import type { Backdrop } from './backdrop';
import { labelSize, LINE_HEIGHT, widthOf, type Label, type Text } from './labels';
import { laneOf, type Lane } from './regions';
import { followersOf, isUnusable, roleOf, slowestFollowers, type Broker } from './replicas';
import { gapLabel } from './rows';
import { ROW, SIDE_LINK, SIGN_RADIUS } from './sizes';
import type { Tweened } from './tween';

/** A replica's high watermark: a line with a flag on a leader, and a thin tick elsewhere. */
export interface Watermark extends Tweened {
  readonly key: string;
  readonly brokerId: BrokerId;
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  readonly flag: Label | null;
  readonly tooltip: string;
}

/** The bar under a leader's log that shows how far one follower has fetched, as far as the leader knows. */
export interface FollowerProgress extends Tweened {
  readonly key: string;
  readonly leader: BrokerId;
  readonly follower: BrokerId;
  readonly state: 'in-sync' | 'slowest' | 'outside';
  readonly box: Box;
  readonly texts: readonly Text[];
  readonly description: string;
}

type Given = Pick<Backdrop, 'view' | 'layout' | 'columns' | 'emphasis'>;

/** The length of a progress bar at offset 0, so that an empty bar is still visible. */
const STUB = 14;
const LABELLED_PITCH = ROW.bar;
/** How far the high watermark's flag may extend to the left of the first offset. */
export const FLAG_OVERHANG = 8;

function replicasOf({
  view,
  layout,
  emphasis,
}: Given): readonly { broker: Broker; lane: Lane; room: Box | null }[] {
  if (emphasis.withheld.includes('highWatermark')) return [];
  return view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    if (
      lane === undefined ||
      isUnusable(broker) ||
      !view.partition.replicas.includes(broker.brokerId)
    )
      return [];
    return {
      broker,
      lane,
      room: ['leader', 'deposed'].includes(roleOf(view, broker)) ? lane.progress : null,
    };
  });
}

/**
 * The leader's min.insync.replicas, if a too small ISR is the only reason that its high watermark does not advance; otherwise null.
 */
function holdingMinIsr(view: FrameView, leader: Broker): number | null {
  const { internals, highWatermark, log } = leader;
  if (internals?.strictMinIsr !== true || highWatermark >= log.endOffset) return null;
  const minimum = leaderMinIsrOf(internals);
  const isAhead = followersOf(view, leader).every(
    ({ counts, offset }) => !counts || (offset ?? 0) > highWatermark,
  );
  return isAhead && internals.isr.length < minimum ? minimum : null;
}

export function watermarksOf(given: Given): readonly Watermark[] {
  const { view, layout, columns } = given;
  return replicasOf(given).flatMap(({ broker, lane, room }): Watermark | [] => {
    const { brokerId, highWatermark } = broker;
    // MiniKafka's replicas share one high watermark, which can be beyond a follower's log.
    const offset = room === null ? Math.min(highWatermark, broker.log.endOffset) : highWatermark;
    const x = boundaryX(columns, offset);
    // A high watermark outside the visible offsets has no line. The sign at the log's edge gives its number instead.
    const isShown = hasBoundary(columns, offset);
    const local = d().replicaWatermark(brokerId, highWatermark);
    if (room === null) {
      if (!isShown) return [];
      const bottom = lane.cellY + columns.cellHeight + 2;
      return {
        key: `tick ${brokerId}`,
        brokerId,
        x,
        top: lane.cellY - 3,
        bottom,
        flag: null,
        tooltip: local,
      };
    }
    const minimum = holdingMinIsr(view, broker);
    const isHeld = minimum !== null;
    const arrowed = (words: string): string =>
      isShown ? words : highWatermark < columns.first ? `← ${words}` : `${words} →`;
    const plain = t().highWatermark(highWatermark);
    const wordings = isHeld
      ? [
          t().highWatermarkHeld(highWatermark, minimum),
          t().highWatermarkStuck(highWatermark),
          plain,
        ]
      : [plain];
    // The flag stays clear of the ISR's label above the broker's name, and of a link's sign above the leader epoch.
    const limits = {
      min: layout.log.x - FLAG_OVERHANG,
      max: layout.epochX - SIDE_LINK - SIGN_RADIUS,
    };
    const { y, height } = gapLabel(layout, lane.box.y);
    const padding = height - LINE_HEIGHT;
    const forms = wordings.map((words) => [{ text: arrowed(words), bold: true }]);
    const lines = forms.find(
      (each) => labelSize(each, padding).width <= limits.max - limits.min,
    ) ?? [{ text: arrowed(t().highWatermarkShort(highWatermark)), bold: true }];
    const size = labelSize(lines, padding);
    const box = {
      x: clamp(x - size.width / 2, { min: limits.min, max: limits.max - size.width }),
      y,
      ...size,
    };
    const isDeposed = roleOf(view, broker) === 'deposed';
    const tooltip = isDeposed
      ? local
      : paragraph([d().leaderWatermark(highWatermark), ...(isHeld ? [d().heldByMinIsr] : [])]);
    return {
      key: `flag ${brokerId}`,
      brokerId,
      x,
      top: bottomOf(box) - 1,
      bottom: isShown ? bottomOf(room) - 3 : bottomOf(box) - 1,
      flag: {
        key: 'flag',
        testId: 'flag',
        holdsWords: true,
        box,
        lines,
        tooltip,
        tone: isHeld ? 'warn' : 'ink',
        look: isDeposed ? 'tag' : 'flag',
      },
      tooltip,
    };
  });
}

export function followerProgressOf(given: Given): readonly FollowerProgress[] {
  const { view, layout, columns } = given;
  const x = layout.log.x - STUB;
  return replicasOf(given).flatMap(({ broker, room }) => {
    if (room === null) return [];
    const followers = followersOf(view, broker);
    const slowest = slowestFollowers(view, broker);
    const pitch = Math.min(21, room.height / followers.length);
    const height = Math.min(11, pitch * 0.65);
    const top = room.y + (room.height - pitch * followers.length) / 2;
    // Bars that are too close for a label each share one label. If a single follower holds the high watermark back, it gets the
    // label.
    const [only, second] = followers.filter(({ brokerId }) => slowest.includes(brokerId));
    const matters = second === undefined && only?.offset !== null ? only?.brokerId : undefined;
    // The "not fetched yet" text must end before the high watermark's line and the first fetch.
    const ends = [broker.highWatermark, ...view.brokers.map(({ log }) => log.endOffset)];
    const free = boundaryX(columns, Math.min(...ends)) - x - 4;
    const unfetched = (y: number): Text[] =>
      [t().notFetchedYet, t().notFetchedYetShort]
        .map((text): Text => ({ key: text, text, tone: 'ink2', x: x + 2, y }))
        .filter((text) => widthOf(text) <= free)
        .slice(0, 1);
    return followers.map(({ brokerId, offset, counts }, index): FollowerProgress => {
      const state = slowest.includes(brokerId) ? 'slowest' : counts ? 'in-sync' : 'outside';
      const y = top + (index + 0.5) * pitch;
      const place = {
        anchor: 'end',
        y: clamp(y, { min: room.y + 9.5, max: bottomOf(room) - 7 }),
      } as const;
      const number: Text = { ...place, text: `${brokerId}`, shape: 'brokers', x: x - 4 };
      const name: Text = {
        ...place,
        text:
          offset === null && unfetched(y).length === 0 ? t().notFetchedYetShort : t().brokerWord,
        tone: state === 'slowest' ? 'warn' : 'ink2',
        x: x - 8 - widthOf(number),
      };
      const meaning = { slowest: [d().holdsBack], outside: [d().doesNotCount], 'in-sync': [] }[
        state
      ];
      return {
        key: `${broker.brokerId} ${brokerId}`,
        leader: broker.brokerId,
        follower: brokerId,
        state,
        box: {
          x,
          y: y - height / 2,
          width: offset === null ? 0 : boundaryX(columns, offset) - x,
          height,
        },
        texts:
          pitch >= LABELLED_PITCH || brokerId === matters
            ? [number, name, ...(offset === null && pitch >= LABELLED_PITCH ? unfetched(y) : [])]
            : index === 0 && matters === undefined
              ? [
                  {
                    ...name,
                    text: t().followersWord,
                    tone: slowest.length > 0 ? 'warn' : 'ink2',
                    x: number.x,
                    y: middleOf(room) + 1,
                  },
                ]
              : [],
        description: paragraph([
          offset === null
            ? d().noProgress(broker.brokerId, brokerId)
            : d().progress(broker.brokerId, brokerId, offset),
          ...meaning,
        ]),
      };
    });
  });
}
