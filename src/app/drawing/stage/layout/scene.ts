/**
 * The whole picture, in three parts. A `Still` is what a frame shows of the cluster; it is computed once per frame. The
 * `Traffic` gives the messages their paths and `Travelling` their marks, once per phase of a transition. `Sliding` and
 * the places of those marks are the little that is computed for every paint in between.
 *
 * Each part takes only the room that the earlier ones have left, which is why nothing covers text:
 * lanes and cards, then the ISR's label, then one note per row, then arrows, and last their labels.
 */
import type { Internal } from '../../../../core/internals';
import { endProgressOf } from '../../../../engine/playback/transition';
import type { FrameData } from '../../../../worker/protocol';
import type { Flight } from '../../../run/motion';
import { isEqual } from '../../../ui/layout/structural-sharing';
import { grow, rightOf, type Box } from '../../../ui/layout/geometry';
import { stage as t } from '../messages/stage';
import { wallsOf } from './aisles';
import { between } from './between';
import type { Card } from './cards';
import { boundaryX, columnsOf, type Columns } from './columns';
import { CROWN_RADIUS, crownBox, crownOf, type Crown } from './crown';
import { brokerRecedes, isAbout, isComplete, isInAStill, recedes, type Emphasis } from './emphasis';
import { enclosureCorners, roundedPath } from './enclosure';
import { isrLabels } from './isr-labels';
import { intersects, placeLabels, textBox, type Label, type Text } from './labels';
import { laneMark, logRight, ruler, type LaneMark } from './lanes';
import { laneOf, type StageLayout, type StageSize } from './layout';
import { linkMarks, SIGN_RADIUS, type LinkMark } from './links';
import { miniMapOf, type MiniMap } from './mini-map';
import { notesOf } from './notes';
import { partitionBar, type PartitionBar } from './partition-bar';
import { corridorOf } from './paths';
import { pendingChanges } from './replicas';
import type { Ground } from './routes';
import { rowNotes } from './row-notes';
import { isFree } from './spots';
import { cardsOf } from './stage-cards';
import type { Traffic } from './traffic';
import { labelPointOn } from './trajectory';
import { flightMarks, type FlightMark, type Travel } from './travel';
import { labelPadding, pinsOf, watermarksOf, type Pin, type Watermark } from './watermarks';
import { zoneBands } from './zones';

/** What a frame needs of the layout. It is the same for all frames of a run. */
export function contentsOf(
  { view, staging, pinnedTiles, partition }: FrameData,
  internals: readonly Internal[],
): Required<
  Pick<
    StageSize,
    | 'brokers'
    | 'hasController'
    | 'internals'
    | 'pinnedTiles'
    | 'hasTiles'
    | 'hasPartitionBar'
    | 'longestLog'
  >
> {
  const isUnused = staging.unusedCards.includes('controller') && !isComplete(internals);
  return {
    brokers: view.brokers.map(({ brokerId }) => brokerId),
    hasController: view.capabilities.controller && !isUnused,
    internals,
    pinnedTiles,
    hasTiles: staging.hasTiles,
    longestLog: isComplete(internals) ? null : staging.longestLog,
    hasPartitionBar: partition !== undefined,
  };
}

export interface Still {
  readonly ruler: readonly Text[];
  readonly miniMap: MiniMap | null;
  readonly lanes: readonly LaneMark[];
  readonly zoneBands?: readonly Box[];
  readonly cards: readonly Card[];
  readonly links: readonly LinkMark[];
  /** Dotted outlines around the brokers whose ISR membership is about to change. */
  readonly pending: readonly Box[];
  /** Where the high watermark was before this frame moved it. */
  readonly formerWatermark: Box | null;
  readonly labels: readonly Label[];
  readonly isIsrReceded: boolean;
}

/** A still, and what the traffic and the motion need to know of it. */
export interface Scene {
  readonly still: Still;
  /** Null unless this is one of several partitions. */
  readonly bar: PartitionBar | null;
  readonly columns: Columns;
  readonly ground: Ground;
  /** The signs of faulty links, and their lines unless these recede. */
  readonly lines: readonly Box[];
}

export function sceneOf(frame: FrameData, layout: StageLayout, emphasis: Emphasis): Scene {
  const { view } = frame;
  const columns = columnsOf(frame, layout);
  const lanes = view.brokers.flatMap((broker) => {
    const lane = laneOf(layout, broker.brokerId);
    return lane === undefined ? [] : [laneMark({ frame, layout, columns, lane, broker, emphasis })];
  });
  const rest = { from: view, to: view, change: 1, layout, columns, emphasis };
  const cards = cardsOf(frame, layout, emphasis);
  const offsets = ruler(columns, layout);
  const bar =
    frame.partition === undefined || layout.partitionBar === null
      ? null
      : partitionBar(frame.partition, layout.partitionBar);
  const crown = crownOf(rest);
  const obstacles = [
    ...(crown === null
      ? []
      : [grow({ x: crown.x, y: crown.y, width: 0, height: 0 }, CROWN_RADIUS)]),
    ...(bar === null ? [] : [bar.button, textBox(bar.name)]),
    ...lanes.flatMap(occupiedIn),
    ...pinsOf(rest).map(({ box }) => box),
    ...watermarksOf(rest).flatMap(({ flag }) => (flag === null ? [] : [flag.box])),
    ...cards.map(({ box }) => box),
    ...offsets.map(textBox),
  ];
  const padding = labelPadding(layout);
  const caption: Text = {
    text: t().offset,
    x: columns.x - 6,
    y: layout.rulerY,
    anchor: 'end',
    tone: 'ink2',
  };
  const tags = placeLabels(isrLabels(view, layout, emphasis), {
    ...layout,
    // A partition's name pushes the labels to the right, where the offsets would read as a part of them.
    obstacles: bar === null ? obstacles : [...obstacles, textBox(caption)],
    padding,
  });
  const captions = tags.some(({ box }) => intersects(box, textBox(caption))) ? [] : [caption];
  obstacles.push(...tags.map(({ box }) => box), ...captions.map(textBox));
  const logEnds = lanes.map((lane) => logRight(lane, columns));
  const notes = rowNotes(notesOf(frame), {
    layout,
    emphasis,
    logEnds,
    slots: lanes.map(({ slot }) => slot),
    obstacles,
  });
  obstacles.push(...notes.map(({ box }) => box));

  const boxOf = (name: string, otherwise: Box): Box =>
    cards.find((card) => card.name === name)?.box ?? otherwise;
  const edge = layout.stacked
    ? { x: 0, y: layout.height }
    : { x: layout.width, y: layout.cluster.y };
  const ground: Ground = {
    layout,
    columns,
    logEnds,
    obstacles,
    solids: [
      ...obstacles.filter((box) => !lanes.some(({ slot }) => slot === box)),
      ...wallsOf(layout),
    ],
    cards: {
      producer: boxOf('producer', layout.producer),
      consumer: boxOf('consumer', layout.consumer),
      controller: boxOf('controller', layout.controller ?? { ...edge, width: 0, height: 60 }),
    },
  };
  const links = linkMarks(frame, ground, emphasis);
  const isPendingShown = !recedes(emphasis, 'isr');
  return {
    bar,
    columns,
    ground,
    lines: links
      .filter(({ state }) => state !== 'open')
      .flatMap(({ sign, arrow, receded }) => [
        grow({ ...sign, width: 0, height: 0 }, SIGN_RADIUS),
        ...(receded ? [] : arrow.parts).flatMap((part) => corridorOf(part, 1)),
      ]),
    still: {
      ruler: [...offsets, ...captions],
      miniMap: miniMapOf(view, columns, layout),
      lanes: lanes.map((lane) =>
        lane.slot === null ||
        isFree(
          lane.slot,
          notes.map(({ box }) => box),
        )
          ? lane
          : { ...lane, slot: null },
      ),
      zoneBands: zoneBands(view, layout, cards.find(({ name }) => name === 'consumer')?.box),
      cards,
      links,
      pending: pendingChanges(view).flatMap(({ brokerId, change }) =>
        isPendingShown &&
        isInAStill(emphasis, `pending ${brokerId}`) &&
        (change !== 'removed' || !emphasis.isFocused) &&
        !brokerRecedes(emphasis, brokerId)
          ? (laneOf(layout, brokerId)?.box ?? [])
          : [],
      ),
      formerWatermark:
        !emphasis.isPassing &&
        isAbout(emphasis, 'highWatermark') &&
        !emphasis.withheld.includes('highWatermark')
          ? formerWatermark(frame, layout, columns)
          : null,
      labels: [...tags, ...notes],
      isIsrReceded: recedes(emphasis, 'isr'),
    },
  };
}

/** The parts of a lane that are not empty. */
function occupiedIn(lane: LaneMark): readonly Box[] {
  const { head, badge, icon, cells, slot, details, elsewhere } = lane;
  const boxes = cells.flatMap(({ box, truncated }) => (truncated ? [] : box));
  const [first] = boxes;
  return [
    ...[...head, ...details, ...(elsewhere === null ? [] : [elsewhere])].map(textBox),
    ...(badge === null ? [] : [grow({ ...badge, width: 0, height: 0 }, 20)]),
    ...(icon === null ? [] : [grow({ x: icon.x, y: icon.y, width: 0, height: 0 }, 7)]),
    ...(first === undefined
      ? []
      : [{ ...first, width: Math.max(...boxes.map(rightOf)) - first.x }]),
    ...(slot === null ? [] : [slot]),
    ...cells.flatMap(({ box, truncated }) => (truncated ? box : [])),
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
  return width > 0 ? { x, y: lane.cellY - 3, width, height: columns.cellHeight + 6 } : null;
}

export interface Sliding {
  /** How far the logs are from their place while the window scrolls. */
  readonly scroll: number;
  readonly enclosure: string;
  /** How far the enclosure's top edge is from where it comes to rest. */
  readonly enclosureShift?: number;
  readonly watermarks: readonly Watermark[];
  readonly pins: readonly Pin[];
  readonly crown?: Crown | null;
}

interface StateChange {
  /** The frame whose state is drawn, and the one that it changes from; null unless it is changing. */
  readonly shown: FrameData;
  readonly previous: FrameData | null;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly emphasis: Emphasis;
}

/** Many changes of state move no mark, and then a paint has nothing to compute. */
export function slides(given: StateChange): boolean {
  return given.previous !== null && !isEqual(slidingOf(given, 0), slidingOf(given, 1));
}

/** The marks that slide while the state changes, with `change` from 0 to 1. They stand still for the rest of a transition. */
export function slidingOf(given: StateChange, change: number): Sliding {
  const { shown, previous, layout, emphasis, columns: resting } = given;
  const { view } = shown;
  const earlier = previous === null ? resting : columnsOf(previous, layout);
  const first = between({ from: earlier.first, to: resting.first }, change);
  const columns = { ...resting, first, end: first + resting.end - resting.first };
  const slide = { from: previous?.view ?? view, to: view, change, layout, columns, emphasis };
  const corners = emphasis.withheld.includes('isr') ? [] : enclosureCorners(slide);
  const [top] = corners;
  const [restingTop] = change < 1 ? enclosureCorners({ ...slide, change: 1 }) : corners;
  return {
    enclosureShift: top && restingTop ? top.y - restingTop.y : 0,
    scroll: (resting.first - first) * columns.pitch,
    enclosure: corners.length === 0 ? '' : roundedPath(corners, layout.spacious ? 18 : 12),
    watermarks: watermarksOf(slide),
    pins: pinsOf(slide),
    crown: crownOf(slide),
  };
}

/** The room that the flag, the pins and the crown pass through while the state changes, which messages must leave free. */
export function sweptBy(given: StateChange): readonly Box[] {
  return [0, 0.2, 0.4, 0.6, 0.8].flatMap((change) => {
    const { watermarks, pins, crown } = slidingOf(given, change);
    return [
      ...watermarks.flatMap(({ flag }) => flag?.box ?? []),
      ...pins.map(({ box }) => box),
      ...(crown ? [crownBox(crown)] : []),
    ];
  });
}

export interface Travelling {
  /** The responses to fetches, whose followers' pins light up as they set out. */
  readonly responses: readonly Flight[];
  readonly flights: readonly FlightMark[];
  /** What they must not cover. */
  readonly solids: readonly Box[];
}

export const NO_TRAVEL: Travelling = { responses: [], flights: [], solids: [] };

/** The messages of one phase. */
export function travellingOf({ ways, solids }: Traffic, travel: Travel): Travelling {
  const phase = travel.frame.transition.phases[travel.phase];
  return {
    responses: (phase?.flights ?? ways.flatMap(({ flight }) => flight ?? [])).filter(
      (flight) =>
        flight.message.kind === 'FetchReply' &&
        flight.rejection === null &&
        isSettingOut(flight, 0),
    ),
    flights: flightMarks(ways, travel),
    solids,
  };
}

/** What dots and records must not cover when `share` of the phase has passed, which includes the labels that slide. */
export function solidsAt({ flights, solids }: Travelling, share: number): readonly Box[] {
  const labels = flights.flatMap(({ label, trajectory }) =>
    label === null ? [] : { ...label.box, ...(trajectory && labelPointOn(trajectory, share)) },
  );
  return labels.length === 0 ? solids : [...solids, ...labels];
}

/** Whether a flight is still near its sender when `share` of the phase has passed. */
export function isSettingOut(flight: Flight, share: number): boolean {
  return between({ from: flight.progress, to: endProgressOf(flight) }, share) < 0.3;
}
