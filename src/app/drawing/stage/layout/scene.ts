/**
 * The whole picture, in two parts. A `Still` is what a frame shows at rest; it is computed once per frame. `Moving` is
 * the little that is computed for every animation frame in between.
 */
import type { EndPoint } from '../../../../core/ids';
import type { FrameData } from '../../../../worker/protocol';
import type { Moment } from '../../../run/moment';
import type { Motion } from '../../../run/motion';
import { grow, phase, rightOf, type Box } from '../../../ui/layout/geometry';
import { stage as t } from '../messages/stage';
import { withConsumers, withProducers } from './applications';
import { between } from './between';
import { listCard, stripCard, type Card } from './cards';
import { consumerContent, producerContent } from './clients';
import { boundaryX, columnsOf, type Columns } from './columns';
import { controllerContent } from './controller';
import { enclosureCorners, roundedPath } from './enclosure';
import { flightMarks, type FlightMark } from './flights';
import { overlapArea, placeLabels, textBox, type Label, type Text } from './labels';
import { laneMark, ruler, type LaneMark } from './lanes';
import { laneOf, type StageLayout } from './layout';
import { linkLabels, linkMarks, type LinkMark } from './links';
import { miniMapOf, type MiniMap } from './mini-map';
import { isrLabel, lagLabels, minIsrLabel, noteLabels } from './notes';
import { rejectionMarks, type RejectionMark } from './rejections';
import { pendingChanges } from './replicas';
import { withLastTruncation } from './truncation';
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

  readonly labels: readonly Label[];
  /** What a rejection's labels must not cover. */
  readonly obstacles: readonly Box[];
}

export function stillOf(frame: FrameData, layout: StageLayout): Still {
  const { view } = frame;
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
  return {
    columns,
    ruler: hasCaption ? [...offsets, caption] : offsets,
    miniMap: miniMapOf(view, columns, layout),
    lanes,
    cards,
    links,
    pending: pendingChanges(view).flatMap(({ brokerId }) => laneOf(layout, brokerId)?.box ?? []),
    formerWatermark: formerWatermark(frame, layout, columns),
    labels,
    obstacles: [
      ...obstacles,
      ...labels.filter(({ optional }) => optional !== true).map(({ box }) => box),
    ],
  };
}

function cardsOf(frame: FrameData, layout: StageLayout): readonly Card[] {
  const { internals, controller, stacked } = layout;
  if (!layout.hasCards) return [];
  const clients = [
    listCard(withProducers(producerContent(frame, internals), frame.view), layout.producer),
    listCard(withConsumers(consumerContent(frame), frame.view), layout.consumer),
  ];
  if (controller === null) return clients;
  const content = controllerContent(frame.view, internals, stacked);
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
export function shownFrame(moment: Moment, { change }: Motion): FrameData {
  const { before, frame } = moment;
  return change > 0 || before === null ? (withLastTruncation(moment) ?? frame) : before;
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
  /** The still's labels, without those that give way to a rejection. */
  readonly labels: readonly Label[];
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
  const first = between({ from: earlier.first, to: still.columns.first }, change);
  const columns = { ...still.columns, first, end: first + still.columns.end - still.columns.first };
  const slide = { from: previous?.view ?? view, to: view, change, layout, columns };
  const traffic = { moment, motion, view, layout, columns };
  const rejections = rejectionMarks({ ...traffic, columns: still.columns }, still.obstacles);
  const covering = rejections.flatMap(({ bar, labels }) => [bar, ...labels.map(({ box }) => box)]);
  return {
    scroll: (still.columns.first - first) * columns.pitch,
    enclosure: roundedPath(enclosureCorners(slide), layout.spacious ? 18 : 12),
    watermarks: watermarksOf(slide),
    pins: pinsOf(slide),
    answered: motion.flights
      .filter(({ message, progress }) => message.kind === 'FetchReply' && progress < 0.3)
      .filter(({ rejection }) => rejection === null)
      .map(({ message }) => message.to),
    flights: flightMarks(traffic, ({ from, to }) =>
      rejections.some(
        ({ receiver, bounces }) =>
          receiver === to && bounces.some(({ requester }) => requester === from),
      ),
    ),
    rejections,
    labels: still.labels.filter(
      ({ box, optional }) =>
        optional !== true || covering.every((other) => overlapArea(box, other) === 0),
    ),
    change,
  };
}
