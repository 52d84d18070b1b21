/**
 * A rejected request: it hits a red bar on the receiver and comes back with the error's name. The whole picture is
 * there from the frame that rejects it to the frame in which the requester gets the response.
 *
 *    (AlterPartition, leader epoch 0) ────────▶ ┃
 *                                               ┃ receiver
 *    (FENCED_LEADER_EPOCH)            ◀──────── ┃
 */
import { groups } from 'd3';
import type { EndPoint, LeaderEpoch, Offset } from '../../../../core/ids';
import { brokerOf } from '../../../../core/view';
import { capitalized, nodeNamed, quoted, series } from '../../../../i18n/words';
import type { FrameData } from '../../../../worker/protocol';
import {
  bottomOf,
  clamp,
  grow,
  middleOf,
  rightOf,
  type Box,
  type Point,
} from '../../../ui/layout/geometry';
import { traffic as t } from '../messages/traffic';
import { cellBox } from './columns';
import { isBounce, tripOf, type Traffic } from './flights';
import { centerOf, placeLabels, type Label, type LabelRequest, type Line } from './labels';
import { laneOf } from './layout';
import { epochKnownBy, type View } from './replicas';
import { arrowOf, edgeOf, pointOn, sCurve, type Arrow, type Curve } from './routes';
import { labelPadding } from './watermarks';

interface Rejected {
  /** The response's id while it is in flight. */
  readonly messageId: number | null;
  readonly requester: EndPoint;
  readonly receiver: EndPoint;
  readonly client: 'producer' | 'consumer';
  /** The request in words. */
  readonly request: string;
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch | null;
  readonly error: string;
  /** How far the response has come back. */
  readonly progress: number;
}

/** One request's way to the bar and back. */
interface Bounce {
  readonly requester: EndPoint;
  readonly request: Arrow;
  readonly response: Arrow;
  /** Where the response is. */
  readonly token: Point;
}

/** Requests that one receiver rejects for the same reason share a bar and its labels. */
export interface RejectionMark {
  readonly receiver: EndPoint;
  readonly messageId: number | null;
  readonly bar: Box;
  readonly bounces: readonly Bounce[];
  readonly labels: readonly Label[];
  readonly description: string;
}

/** More reasons than this at once would bury the picture. */
const MOST_REASONS = 2;

/** What the frame's own event says about a rejection. */
function rejectedIn({ event, view }: FrameData): Partial<Rejected> | null {
  switch (event.type) {
    case 'FetchAnswered':
    case 'FetchRejected':
    case 'FetchFailed': {
      if (event.error === null || event.error === 'CONNECTION_LOST') return null;
      const requester = event.type === 'FetchAnswered' ? event.follower : event.broker;
      const offset = brokerOf(view, requester)?.log.endOffset ?? 0;
      const { leader: receiver, error } = event;
      return { requester, receiver, offset, error, request: t().fetch(offset) };
    }
    case 'AlterPartitionAnswered': {
      if (event.error === null) return null;
      const request = t().alterPartition(series(event.proposed));
      return { requester: event.leader, receiver: 'controller', error: event.error, request };
    }
    case 'ProduceRejected':
      return {
        requester: 'client',
        receiver: event.broker,
        request: t().produceValues(quoted(event.values)),
        leaderEpoch: event.requestLeaderEpoch,
        error: event.error,
      };
    default:
      return null;
  }
}

/** The rejections of a moment: the error responses in flight, and the one that the shown frame is about. */
function rejectionsOf({ motion, view, moment }: Traffic): readonly Rejected[] {
  const frame = motion.change > 0 ? moment.frame : (moment.before ?? moment.frame);
  // A response that has arrived lingers for a while, but must not hide a truncation.
  const flights = motion.flights.filter(
    (flight) =>
      isBounce(flight, moment.frame) &&
      (flight.progress < 1 || frame.event.type !== 'LogTruncated'),
  );
  const all = flights.map(({ message, rejection, progress }): Rejected => {
    const { id, from, to, kind, records } = message;
    const broker = view.brokers.find(({ brokerId }) => brokerId === to);
    const { offset, client } = tripOf(message, view);
    const proposal = broker?.internals?.proposal ?? null;
    const words: Record<string, string | undefined> = {
      FetchReply: t().fetch(offset),
      ProduceReply: t().produceValues(quoted(records.map(({ value }) => value))),
      AlterPartitionReply: proposal === null ? undefined : t().alterPartition(series(proposal.isr)),
      ClientReply: t().clientRequest,
    };
    return {
      messageId: id,
      requester: to,
      receiver: from,
      client,
      request: words[kind] ?? rejection?.request ?? kind,
      offset,
      leaderEpoch: rejection?.leaderEpoch ?? null,
      error: rejection?.error ?? '',
      progress,
    };
  });
  const own = rejectedIn(frame);
  // On the way to the next frame, a rejection stays only as long as its response does.
  if (own !== null && (motion.change > 0 || all.some((each) => isSameExchange(each, own)))) {
    const same = all.findIndex((each) => isSameExchange(each, own));
    const [inFlight] = same < 0 ? [] : all.splice(same, 1);
    const known = inFlight ?? arrived(own, view);
    all.unshift({ ...known, ...own, leaderEpoch: own.leaderEpoch ?? known.leaderEpoch });
  }
  return all.filter((one, index) => all.findIndex((other) => isSameExchange(one, other)) === index);
}

function isSameExchange(one: Partial<Rejected>, other: Partial<Rejected>): boolean {
  return one.requester === other.requester && one.receiver === other.receiver;
}

/** A rejection whose response has arrived. A broker acts on it only while it is still in the request's epoch. */
function arrived(
  { requester = 'client', receiver = 'client' }: Partial<Rejected>,
  view: View,
): Rejected {
  const broker = view.brokers.find(({ brokerId }) => brokerId === requester);
  return {
    messageId: null,
    requester,
    receiver,
    client: 'producer',
    request: '',
    offset: view.brokers.find(({ brokerId }) => brokerId === receiver)?.log.endOffset ?? 0,
    leaderEpoch: broker === undefined ? null : epochKnownBy(view, broker),
    error: '',
    progress: 1,
  };
}

interface Collision {
  readonly bar: Box;
  readonly request: Curve;
  readonly response: Curve;
  /** Where the request's label and the error's label would like to be. */
  readonly spots: readonly [Spot, Spot];
}
type Spot = Pick<LabelRequest, 'x' | 'align' | 'rows'>;

const BAR = 8;

function rowsAround(y: number, direction: 1 | -1): readonly number[] {
  return [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6].map((step) => y + step * direction * 12);
}

/** The request travels to the right, to a bar at `x`. */
function sideways(from: Point, { x, y, height }: Omit<Box, 'width'>): Collision {
  const reach = Math.min(22, height / 3);
  const middle = y + height / 2;
  const request = sCurve({ ...from, y: from.y - reach }, { x: x - 2, y: middle - reach }, 'x');
  const response = sCurve({ x: x - 3, y: middle + reach / 2 }, { ...from, y: from.y + reach }, 'x');

  return {
    bar: { x, y, width: BAR, height },
    request,
    response,
    spots: [
      { x: x - 8, align: 1, rows: rowsAround(Math.min(from.y, middle) - reach - 32, -1) },
      { x: x - 40, rows: rowsAround(Math.max(from.y, middle) + reach + 34, 1) },
    ],
  };
}

/** The request travels up or down, to a bar at `y`. */
function vertically(from: Point, y: number, x = from.x): Collision {
  const stop = y + (from.y > y ? 1 : -1) * (BAR / 2 + 2);
  const rows = rowsAround((from.y + y) / 2, from.y > y ? 1 : -1);
  return {
    bar: { x: x - 36, y: y - BAR / 2, width: 72, height: BAR },
    request: sCurve({ ...from, x: from.x - 16 }, { x: x - 16, y: stop }, 'y'),
    response: sCurve({ x: x + 4, y: stop }, { ...from, x: from.x + 22 }, 'y'),
    spots: [
      { x: x - 30, align: 1, rows },
      { x: x + 40, align: 0, rows },
    ],
  };
}

function collisionOf(rejected: Rejected, { layout, columns }: Traffic): Collision {
  const { stacked, cluster, controller } = layout;
  const requester = laneOf(layout, rejected.requester);
  const receiver = laneOf(layout, rejected.receiver);
  const slotOf = (lane: NonNullable<typeof requester>): Box =>
    cellBox(columns, lane, rejected.offset);
  if (receiver === undefined) {
    const card = controller ?? cluster;
    const y = requester === undefined ? card.y + 60 : middleOf(requester.box);
    if (stacked)
      return vertically({ x: rightOf(cluster) - 46, y: Math.min(y, card.y - 50) }, card.y - 5);
    const x = Math.min(card.x - 150, rightOf(cluster) - 60);
    return sideways({ x, y }, { x: card.x - BAR - 3, y: card.y + 10, height: 110 });
  }
  const { box } = receiver;
  if (requester === undefined) {
    const card = layout[rejected.client];
    const slot = slotOf(receiver);
    if (stacked) {
      const from = { x: Math.max(30, rightOf(card) - 50), y: bottomOf(card) };
      return vertically(from, bottomOf(slot) - 4, Math.min(slot.x + 36, layout.width - 40));
    }

    return overTheLog({ card, lane: box, slot, height: layout.height });
  }
  const slot = slotOf(requester);
  const isUpwards = receiver.index < requester.index;
  // A request from farther away passes beside the slots of the lanes in between.
  const aside = (Math.abs(receiver.index - requester.index) - 1) * 66;
  const straight = centerOf(slot).x;
  const x = clamp(straight + (straight + aside + 40 > layout.width ? -aside : aside), {
    min: 40,
    max: layout.width - 40,
  });
  const target = slotOf(receiver);
  const y = isUpwards ? Math.min(bottomOf(box), bottomOf(target) + 40) : box.y;
  const reach = aside > 0 ? slot.height / 2 : -2;
  return vertically({ x, y: isUpwards ? slot.y + reach : bottomOf(slot) - reach }, y);
}

/** A client's request arcs over the log to a bar at the slot, and the response returns under the log. */
function overTheLog({
  card,
  lane,
  slot,
  height,
}: {
  card: Box;
  lane: Box;
  slot: Box;
  height: number;
}): Collision {
  const { x } = centerOf(slot);
  const above = Math.max(4, lane.y - 40);
  const below = Math.min(height + 16, bottomOf(lane) + 44);
  const from = edgeOf({ ...card, height: card.height - 30 }, lane.y);
  const home = edgeOf(card, bottomOf(lane));
  const [top, bottom] = [slot.y + 10, bottomOf(slot) - 10];
  return {
    bar: { x: x + 4, y: slot.y - 4, width: BAR, height: slot.height + 8 },
    request: [from, { x: from.x + 50, y: above }, { x: x - 70, y: above }, { x, y: top }],
    response: [{ x, y: bottom }, { x: x - 70, y: below }, { x: from.x + 20, y: below }, home],
    spots: [
      { x: x + 24, rows: rowsAround(slot.y, -1) },
      { x: x + 24, rows: rowsAround(bottomOf(slot), 1) },
    ],
  };
}

function labelRequests(rejected: Rejected, spots: Collision['spots'], view: View): LabelRequest[] {
  const { requester, receiver, request, leaderEpoch, error } = rejected;
  const broker = view.brokers.find(({ brokerId }) => brokerId === receiver);
  const current = broker === undefined ? view.partition.leaderEpoch : epochKnownBy(view, broker);
  const isAboutEpoch = error.endsWith('_LEADER_EPOCH');
  const first: Line = { text: request, bold: true };
  const name: Line = { text: error, tone: 'bad', bold: true };
  const reason =
    isAboutEpoch && current !== null && current !== leaderEpoch
      ? t()[error.startsWith('UNKNOWN') ? 'rejectedUnknownEpoch' : 'rejectedInEpoch'](current)
      : t().rejectedBy(nodeNamed(receiver));
  const epoch: Line[] =
    leaderEpoch === null
      ? []
      : [{ text: t().leaderEpoch(leaderEpoch), tone: isAboutEpoch ? 'bad' : 'ink2', bold: true }];
  const tooltip = capitalized(
    t().rejection(nodeNamed(receiver), nodeNamed(requester), request, error),
  );
  const common = { look: 'message', tooltip } as const;
  const key = `${requester} ${receiver}`;
  return [
    {
      ...common,
      ...spots[1],
      key: `error ${key}`,
      testId: 'rejection-error',
      tone: 'bad',
      wordings: [[name, { text: reason, tone: 'bad' }], [name]],
    },
    {
      ...common,
      ...spots[0],
      key: `request ${key}`,
      testId: 'rejection-request',
      tone: 'ink',
      wordings: [
        [first, ...epoch],
        [{ ...first, text: series([request, ...epoch.map(({ text }) => text)]) }],
      ],
    },
  ];
}

function boxAround(points: readonly Point[]): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** The rejections of a moment, with their labels clear of `obstacles` where there is room. */
export function rejectionMarks(
  traffic: Traffic,
  obstacles: readonly Box[],
): readonly RejectionMark[] {
  const { layout, view } = traffic;
  const taken = [...obstacles];
  const placed: Box[] = [];
  const byReason = groups(
    rejectionsOf(traffic).map((rejected) => ({ rejected, ...collisionOf(rejected, traffic) })),
    ({ rejected, bar }) =>
      [rejected.receiver, rejected.error, rejected.request, rejected.leaderEpoch, bar.y].join(),
  );
  return byReason.slice(0, MOST_REASONS).flatMap(([, group]) => {
    const [nearest, ...others] = group.toSorted((one, other) => one.bar.x - other.bar.x);
    if (nearest === undefined) return [];
    const bar = boxAround(
      group.flatMap(({ bar: each }) => [each, { x: rightOf(each), y: bottomOf(each) }]),
    );
    const curves = group.flatMap(({ request, response }) => [request, response]);
    const samples = curves.flatMap((curve) =>
      [0.3, 0.5, 0.7, 0.95].map((at) => pointOn(curve, at)),
    );
    taken.push(bar, ...samples.map((point) => grow(boxAround([point]), 6)));
    const spots = [
      nearest.spots[0],
      { ...nearest.spots[1], x: (others.at(-1) ?? nearest).spots[1].x },
    ] as const;
    const area = { ...layout, obstacles: taken, padding: labelPadding(layout) + 2 };
    const labels = placeLabels(labelRequests(nearest.rejected, spots, view), area, placed);
    placed.push(...labels.map(({ box }) => box));
    return {
      receiver: nearest.rejected.receiver,
      messageId: nearest.rejected.messageId,
      bar,
      bounces: group.map(({ rejected, request, response }) => ({
        requester: rejected.requester,
        request: arrowOf(request),
        response: arrowOf(response),
        token: pointOn(response, 0.25 + 0.35 * rejected.progress),
      })),
      labels,
      description: labels[0]?.tooltip ?? '',
    };
  });
}
