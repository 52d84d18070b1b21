/**
 * The whole picture, in two parts. A `Still` is what a frame shows at rest; it is computed once per frame. `Moving` is
 * the little that is computed for every animation frame in between.
 */
import { interpolateNumber } from 'd3';
import type { EndPoint, Ms } from '../../../../core/ids';
import type { FrameData } from '../../../../worker/protocol';
import type { Moment } from '../../../run/moment';
import type { Motion } from '../../../run/motion';
import { grow, phase, rightOf, type Box } from '../../../ui/layout/geometry';
import { stage as t } from '../messages/stage';
import { listCard, stripCard, type Card } from './cards';
import { consumerContent, producerContent } from './clients';
import { boundaryX, columnsOf, type Columns } from './columns';
import { controllerContent, silentBrokers } from './controller';
import { enclosureCorners, roundedPath } from './enclosure';
import { flightMarks, type FlightMark } from './flights';
import { overlapArea, placeLabels, textBox, type Label, type Text } from './labels';
import { laneMark, ruler, type LaneMark } from './lanes';
import { laneOf, type StageLayout } from './layout';
import { linkLabels, linkMarks, type LinkMark } from './links';
import { miniMapOf, type MiniMap } from './mini-map';
import { isrLabel, lagLabels, minIsrLabel, noteLabels } from './notes';
import { rejectionMarks, type RejectionMark } from './rejections';
import { followersOf, lagMsOf, pendingChanges, type View } from './replicas';
import { arrowOf, routeOf, type Arrow } from './routes';
import { labelPadding, pinsOf, watermarksOf, type Pin, type Watermark } from './watermarks';

export interface Still {
  readonly columns: Columns;
  readonly ruler: readonly Text[];
  readonly miniMap: MiniMap | null;
  readonly lanes: readonly LaneMark[];
  readonly cards: readonly Card[];
  readonly links: readonly LinkMark[];
  /** Dotted outlines around the brokers whose ISR membership is about to change. */
  readonly pending: readonly Box[];
  /** Where the high watermark was before this frame moved it. */
  readonly formerWatermark: Box | null;
  /** The path of a fetch that took no time. */
  readonly fetched: Arrow | null;
  readonly labels: readonly Label[];
  /** What a label must not cover, the labels included. */
  readonly obstacles: readonly Box[];
}

export function stillOf(frame: FrameData, layout: StageLayout): Still {
  const { view, event } = frame;
  const columns = columnsOf(frame, layout);
  const lanes = view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    return lane === undefined ? [] : [laneMark({ frame, layout, columns, lane, broker })];
  });
  const rest = { from: view, to: view, change: 1, layout, columns };
  const pins = pinsOf(rest);
  const cards = cardsOf(frame, layout);
  const links = linkMarks(view, layout);
  const offsets = ruler(columns, layout);
  const obstacles = [
    ...lanes.flatMap(occupiedIn),
    ...pins.map(({ box }) => box),
    ...watermarksOf(rest).flatMap(({ flag }) => (flag === null ? [] : [flag.box])),
    ...cards.map(({ box }) => box),
    ...offsets.map(textBox),
    ...links
      .filter(({ state }) => state !== 'open')
      .map(({ middle }) => grow({ ...middle, width: 0, height: 0 }, 10)),
  ];
  const context = { frame, layout, columns, lanes, pins };
  const notes = noteLabels(context);
  const labels = placeLabels(
    [
      isrLabel(context),
      minIsrLabel(context),
      ...notes.event,
      ...lagLabels(context),
      ...notes.state,
      ...linkLabels(links),
    ],
    { ...layout, obstacles, padding: labelPadding(layout) },
  );
  const caption: Text = {
    text: t().offset,
    x: columns.x - 6,
    y: layout.rulerY,
    anchor: 'end',
    tone: 'ink2',
  };
  const hasCaption = labels.every(({ box }) => overlapArea(box, textBox(caption)) === 0);
  const isInstantFetch = event.type === 'FollowerFetched' && !view.capabilities.network;
  return {
    columns,
    ruler: hasCaption ? [...offsets, caption] : offsets,
    miniMap: miniMapOf(view, columns, layout),
    lanes,
    cards,
    links,
    pending: pendingChanges(view).flatMap(({ brokerId }) => laneOf(layout, brokerId)?.box ?? []),
    formerWatermark: formerWatermark(frame, layout, columns),
    fetched: isInstantFetch
      ? arrowOf(
          routeOf(
            { from: event.leader, to: event.broker, offset: event.fetchOffset, client: 'producer' },
            layout,
            columns,
          ),
        )
      : null,
    labels,
    obstacles: [...obstacles, ...labels.map(({ box }) => box)],
  };
}

function cardsOf(frame: FrameData, layout: StageLayout): readonly Card[] {
  const { internals, controller, stacked } = layout;
  const clients = [
    listCard(producerContent(frame, internals), layout.producer),
    listCard(consumerContent(frame), layout.consumer),
  ];
  if (controller === null) return clients;
  const content = controllerContent(frame.view, internals);
  return [
    ...clients,
    stacked ? stripCard(content, controller) : listCard(content, controller, true),
  ];
}

/** The parts of a lane that are not empty. */
function occupiedIn({
  head,
  badge,
  icon,
  cells,
  slot,
  details,
  elsewhere,
}: LaneMark): readonly Box[] {
  const first = cells[0]?.box ?? slot;
  const last = slot ?? cells.at(-1)?.box ?? null;
  return [
    ...[...head, ...details, ...(elsewhere === null ? [] : [elsewhere])].map(textBox),
    ...(badge === null ? [] : [grow({ ...badge, width: 0, height: 0 }, 20)]),
    ...(icon === null ? [] : [grow({ x: icon.x, y: icon.y, width: 0, height: 0 }, 7)]),
    ...(first === null || last === null ? [] : [{ ...first, width: rightOf(last) - first.x }]),
  ];
}

function formerWatermark(
  { event, view }: FrameData,
  layout: StageLayout,
  columns: Columns,
): Box | null {
  if (event.type !== 'HighWatermarkAdvanced') return null;
  const lane = laneOf(layout, event.broker ?? view.partition.leader);
  if (lane === undefined) return null;
  const x = boundaryX(columns, event.from);
  const width = boundaryX(columns, event.to) - x;
  return width > 0 ? { x, y: lane.cellY - 6, width, height: columns.cellHeight + 10 } : null;
}

/** The frame whose state is drawn: the one before, until the change begins. */
export function shownFrame({ before, frame }: Moment, { change }: Motion): FrameData {
  return change > 0 || before === null ? frame : before;
}

/** How often a countdown on the stage moves on while the clock fast-forwards to a frame. */
const COUNTDOWN_STEPS = 40;

/**
 * The time to show on countdowns while the clock runs from `before` to `frame`. It moves in steps, because each new
 * time means a new still, and it stays put if nothing counts down.
 */
export function countdownMs({ before, frame }: Moment, { nowMs, change }: Motion): Ms | null {
  if (before === null || change > 0 || nowMs - before.view.nowMs < 100) return null;
  const { view } = frame;
  const isCounting =
    silentBrokers(view).length + silentBrokers(before.view).length > 0 ||
    [view, before.view].some((each) =>
      followersOf(each).some((one) => lagMsOf(each, one, each.nowMs) !== null),
    ) ||
    frame.event.type === 'BrokerRegistrationChanged';
  if (!isCounting) return null;
  const stepMs = Math.max(100, (view.nowMs - before.view.nowMs) / COUNTDOWN_STEPS);
  return before.view.nowMs + Math.floor((nowMs - before.view.nowMs) / stepMs) * stepMs;
}

/**
 * The frame `before` as it is at a later time. Heartbeats and empty fetches make no frames, so a healthy broker's
 * times in it are out of date. They are taken from `after`, and are never later than `nowMs`.
 */
export function frameAt({
  before,
  after,
  nowMs,
}: {
  before: FrameData;
  after: View;
  nowMs: Ms;
}): FrameData {
  const { view } = before;
  const { controller } = view;
  const latest = (was: Ms, is: Ms | null | undefined): Ms =>
    Math.min(nowMs, Math.max(was, is ?? was));
  const brokers = view.brokers.map((broker, index) => {
    const { internals } = broker;
    if (internals === null) return broker;
    const later = after.brokers[index]?.internals?.followers ?? [];
    const followers = internals.followers.map((follower) => {
      const known = later.find(({ brokerId }) => brokerId === follower.brokerId);
      return {
        ...follower,
        lastCaughtUpMs: latest(follower.lastCaughtUpMs, known?.lastCaughtUpMs),
      };
    });
    const lastFetchMs =
      broker.lastFetchMs === null
        ? null
        : latest(broker.lastFetchMs, after.brokers[index]?.lastFetchMs);
    return { ...broker, lastFetchMs, internals: { ...internals, followers } };
  });
  const sessions = controller?.brokers.map((broker) => {
    if (broker.sessionEndsMs === null || broker.lastContactMs === null) return broker;
    const known = after.controller?.brokers.find(({ brokerId }) => brokerId === broker.brokerId);
    const contactMs = latest(broker.lastContactMs, known?.lastContactMs);
    return { ...broker, sessionEndsMs: broker.sessionEndsMs + contactMs - broker.lastContactMs };
  });
  return {
    ...before,
    // What the frame's event changed is no longer news.
    event: { type: 'ClockAdvanced', fromMs: view.nowMs, toMs: nowMs, why: before.event.why },
    view: {
      ...view,
      nowMs,
      brokers,
      controller: controller === null ? null : { ...controller, brokers: sessions ?? [] },
    },
  };
}

export interface Moving {
  /** How far the logs are from their place while the window scrolls. */
  readonly scroll: number;
  readonly enclosure: string;
  readonly watermarks: readonly Watermark[];
  readonly pins: readonly Pin[];
  /** The followers whose waiting fetch is being answered. */
  readonly answered: readonly EndPoint[];
  readonly flights: readonly FlightMark[];
  readonly rejections: readonly RejectionMark[];
  /** From 0 to 1 while the frame's change is shown, eased. */
  readonly change: number;
}

export function movingOf(given: {
  moment: Moment;
  motion: Motion;
  layout: StageLayout;
  still: Still;
}): Moving {
  const { moment, motion, layout, still } = given;
  const shown = shownFrame(moment, motion);
  const { view } = shown;
  const previous = shown === moment.frame && motion.change < 1 ? moment.before : null;
  const change = previous === null ? 1 : phase(motion.change, { from: 0, to: 1 });
  const earlier = previous === null ? still.columns : columnsOf(previous, layout);
  const first = interpolateNumber(earlier.first, still.columns.first)(change);
  const columns = { ...still.columns, first, end: first + still.columns.end - still.columns.first };
  const slide = { from: previous?.view ?? view, to: view, change, layout, columns };
  const traffic = { moment, motion, view, layout, columns };
  return {
    scroll: (still.columns.first - first) * columns.pitch,
    enclosure: roundedPath(enclosureCorners(slide), layout.gap >= 34 ? 18 : 12),
    watermarks: watermarksOf(slide),
    pins: pinsOf(slide),
    answered: motion.flights
      .filter(({ message, progress }) => message.kind === 'FetchReply' && progress < 0.4)
      .filter(({ rejection }) => rejection === null)
      .map(({ message }) => message.to),
    flights: flightMarks(traffic),
    rejections: rejectionMarks({ ...traffic, columns: still.columns }, still.obstacles),
    change,
  };
}
