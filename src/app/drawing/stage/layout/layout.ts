/**
 * Divides the stage into regions. They depend on its size and the brokers, never on the frame. rows.ts then places the lanes.
 *
 *   wide                                                                   stacked (phones, small embeds)
 *                 min.insync.replicas  offset 0  1  2                      [Producer] [Consumer]
 *   [Producer]   [ head | log     note | details ]          [Controller]     offset 0  1
 *   [Consumer]   [ head | log     note | details ]  traffic [Tiles     ]   [ head | log    note ] traffic
 *                [ head | log     note | details ]                         [ Controller                 ]
 *
 * Lengths are in the stage's own units, in which the smallest type is 14. `scale` turns them into pixels.
 */
import { scaleBand } from 'd3';
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { RunInfo } from '#worker/protocol/index';
import { clamp, grow, type Box } from '../../../ui/layout/geometry';
import { TILE_ROW } from './tiles';

export interface StageSize {
  /** In pixels. */
  readonly width: number;
  readonly height: number;
  readonly brokers: readonly BrokerId[];
  /** The scale to use if everything fits; by default it follows from the size. */
  readonly scale?: number | undefined;
  readonly phone?: boolean;
  readonly hasController?: boolean;
  /** Whether followers show MiniKafka's conditions for the ISR, in the place of their internals. */
  readonly hasConditions?: boolean;
  /** False leaves no room for the producer's and the consumer's cards. */
  readonly hasClients?: boolean;
  readonly internals?: readonly Internal[];
  /** How many metrics the user has pinned. */
  readonly pinnedTiles?: number;
  /** Whether any step has metrics. */
  readonly hasTiles?: boolean;
  /** How many records a lesson's longest log will have; null without a lesson. */
  readonly longestLog?: number | null;
  /** Whether it shows one of several partitions, and so has its name and a way back. */
  readonly hasPartitionBar?: boolean;
  /** The lanes fill the stage, with no room for cards, offsets or messages. */
  readonly isPlain?: boolean;
  /** The rows move closer together before the type shrinks. A phone leaves out the cards instead. */
  readonly keepsScale?: boolean | undefined;
}

/** One broker's row. */
export interface Lane {
  readonly brokerId: BrokerId;
  readonly index: number;
  readonly box: Box;
  /** The top of its cells. */
  readonly cellY: number;
  /** Under a leader's log, the room for its followers' progress and their fetches. */
  readonly progress: Box | null;
  /** Where its internals are listed; null if none are shown. */
  readonly details: Box | null;
}

export interface StageLayout {
  /** Pixels per unit. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly stacked: boolean;
  /** Whether a lane's details are under its log, and not beside it. */
  readonly hasDetailsBelow: boolean;
  readonly internals: readonly Internal[];
  readonly lanes: readonly Lane[];
  /** The box around all lanes, and the space between two of them. */
  readonly cluster: Box;
  readonly gap: number;
  /** Whether the gaps have room for padded labels. */
  readonly spacious: boolean;
  /** A broker's name and role: beside a numbered badge, in three lines, or in two. */
  readonly head: 'badge' | 'three-lines' | 'two-lines';
  readonly log: { readonly x: number; readonly width: number };
  readonly cellSize: number;
  readonly longestLog: number | null;
  /** The measures by which rows.ts places the lanes of a state; null where all lanes stay alike. */
  readonly rows: Readonly<Record<'height' | 'logHeight' | 'progress' | 'apart', number>> | null;
  /** Whether a broker's leader epoch is at the right end of its row, and not beside its name. */
  readonly hasEpochColumn: boolean;
  /** The middle of the row of offsets. */
  readonly rulerY: number;
  /** False on a stage so small that only the lanes are drawn. Messages still start at the cards' places. */
  readonly hasCards: boolean;
  readonly producer: Box;
  readonly consumer: Box;
  /** The most room that the controller's card may take, in the wide layout with the tiles; null if there is neither. */
  readonly controller: Box | null;
  readonly hasThirdCard: boolean;
  readonly hasConditions: boolean;
  /** Where the page puts its Internals button; null where it has none. */
  readonly corner: Box | null;
  /** The stacked layout's room for pinned metrics. */
  readonly tiles: Box | null;
  readonly partitionBar: Box | null;
}

const WIDE_MIN_WIDTH = 860;
const STACKED_MIN_WIDTH = 350;
const LANES_MIN_WIDTH = 380;
const SMALLEST_SCALE_WITH_CARDS = 0.7;
const HEAD_WIDTH = { badge: 196, 'three-lines': 126, 'two-lines': 126 };
const EPOCH_COLUMN = 40;
/** The room for MiniKafka's conditions: beside a log with their whole names, and under it. */
export const CONDITIONS_WIDTH = 300;
const CONDITIONS_HEIGHT = 40;
/** The least gap above a row, and above one with a flag or the ISR's label. */
export const ROW_GAP = { least: 5, labelled: 19 };
/** On a phone, a request to the controller is checked between the rows and the controller's card. */
const CHECK_HEIGHT = 28;
/** What a lesson would like to have for each offset, and beside its longest log for notes and messages. */
const LESSON_PITCH = 78;
export const ROOM_BESIDE_LOG = 160;
/** The room that the cards and their margins take where there is plenty. */
const ROOMY_SIDES = 560;
/** The least height of a lane and of the gap under it, on average. */
const WIDE_ROW = { lane: 34, gap: 19 };
const STACKED_ROW = { lane: 54, gap: 22 };
const TIGHT_ROW = { lane: 34, gap: 22 };
/** The page puts its Internals button into the bottom right corner. A presentation, which sets the scale, has none. */
const SWITCH_HEIGHT = 52;
const SWITCH_WIDTH = 204;
/** The wide layout has room for the partition bar above the producer. The others move down by this much. */
const BAR_HEIGHT = 28;
/** The stacked layout's margins. Messages run in the right one. */
const STACKED_MARGIN = { left: 14, right: 26 };

/** The internals that add lines to a lane, with the width that they need. The others appear on the cards. */
const DETAIL_WIDTHS: Partial<Record<Internal, number>> = {
  metadataLog: 190,
  partitionEpoch: 170,
  brokerEpochs: 130,
  fetchTimers: 200,
  epochCache: 200,
  savedState: 195,
};

/** The internals that need a wider controller card. */
const LONG_ROWS: readonly Internal[] = ['metadataLog', 'eligibleLeaderReplicas', 'brokerEpochs'];

type Contents = Required<
  Pick<
    StageSize,
    | 'hasController'
    | 'hasConditions'
    | 'hasClients'
    | 'internals'
    | 'pinnedTiles'
    | 'hasTiles'
    | 'longestLog'
  >
> & {
  count: number;
  /** The height of the partition bar; 0 without one. */
  bar: number;
  keepsScale?: boolean;
};

/** Where the lanes of the stacked layout begin. */
function stackedTop({ hasClients, bar }: Contents): number {
  return bar + (hasClients ? 110 : 50);
}

function hasDetails({ hasController, hasConditions, internals }: Contents): boolean {
  return (
    hasConditions ||
    internals.some((name) => (hasController ? name in DETAIL_WIDTHS : name === 'fetchTimers'))
  );
}

/** MiniKafka has no controller, but the internals that it saves take that card's place. */
function hasThirdCard({ hasController, internals }: Contents): boolean {
  return hasController || internals.includes('savedState') || internals.includes('producerState');
}

/** The height that the stacked layout needs beside its lanes and its bottom card. */
function stackedRest(contents: Contents): number {
  return stackedTop(contents) + 24 + contents.pinnedTiles * TILE_ROW;
}

function rowsHeight(count: number, { lane, gap }: typeof WIDE_ROW): number {
  return count * lane + (count - 1) * gap;
}

/** The least height of the stacked layout's lanes, without their details. */
function stackedRows({ count, keepsScale }: Contents): number {
  return rowsHeight(count, keepsScale === true ? TIGHT_ROW : STACKED_ROW);
}

/** The height of the stacked layout's bottom card, and that of the details under each log. */
function stackedExtras(contents: Contents): { card: number; details: number } {
  const { length } = contents.internals;
  return {
    card: hasThirdCard(contents) ? 46 + 18 * Math.min(length, 5) : 0,
    details: contents.hasConditions
      ? CONDITIONS_HEIGHT
      : hasDetails(contents)
        ? 16 + 17 * Math.min(length, 4)
        : 0,
  };
}

/** The same, as far as a given height allows: the lanes lose lines first, then the card. */
function fittingExtras(height: number, contents: Contents): { card: number; details: number } {
  const { card, details } = stackedExtras(contents);
  const spare = height - stackedRest(contents) - stackedRows(contents) + 0.01;
  if (contents.hasConditions)
    return { card: Math.min(card, spare - contents.count * details), details };
  const perLane = Math.min(details, (spare - card) / contents.count);
  return { card: Math.min(card, spare), details: perLane < 33 ? 0 : perLane };
}

function stackedHeight(contents: Contents): number {
  const { card, details } = stackedExtras(contents);
  return stackedRest(contents) + stackedRows(contents) + contents.count * details + card;
}

/** The height in pixels that the stage needs on a phone. */
export function phoneStageHeight(
  brokers: number,
  internals: readonly Internal[] = [],
  run: Pick<RunInfo, 'partitions' | 'capabilities'> | null = null,
): number {
  const hasController = run?.capabilities.controller ?? true;
  return (
    (hasController ? CHECK_HEIGHT : 0) +
    stackedHeight({
      count: Math.max(1, brokers),
      hasController,
      hasConditions: !hasController,
      hasClients: true,
      internals,
      pinnedTiles: 0,
      hasTiles: false,
      longestLog: null,
      bar: (run?.partitions.length ?? 0) > 0 ? BAR_HEIGHT : 0,
    })
  );
}

/** Shrinks the stage's smallest type from 14 px to 11 px. */
export const READABLE_SCALE = 11 / 14;

/** The scale for a size in pixels: 1 on a laptop, up to 1.5 on a large screen. */
export function stageScale(size: Pick<StageSize, 'width' | 'height' | 'phone'>): number {
  if (size.phone === true) return 1;
  return clamp(Math.min(size.width / 1300, size.height / 520), { min: 1, max: 1.5 });
}

/** The regions for one size. If they do not fit at the requested scale, the whole picture shrinks. */
export function stageLayout(size: StageSize): StageLayout {
  const {
    brokers,
    hasController = true,
    hasConditions = false,
    hasClients = true,
    internals = [],
    pinnedTiles = 0,
    hasTiles = false,
    longestLog = null,
    isPlain = false,
  } = size;
  const width = Math.max(1, size.width);
  const height = Math.max(1, size.height);
  const contents = {
    count: Math.max(1, brokers.length),
    hasController,
    hasConditions,
    hasClients,
    internals,
    pinnedTiles,
    hasTiles,
    longestLog,
    bar: size.hasPartitionBar === true ? BAR_HEIGHT : 0,
    keepsScale: size.keepsScale === true && size.phone !== true,
  };
  // Internals need every line that a low stage can give, so their type goes down to 13 px.
  const isCrowded = internals.length > 3 && height < 420 && size.phone !== true;
  const wanted = size.scale ?? (isCrowded ? 0.93 : stageScale(size));
  const lanesHeight = 64 + rowsHeight(contents.count, WIDE_ROW);
  const wideScale = Math.min(wanted, width / WIDE_MIN_WIDTH, height / Math.max(250, lanesHeight));
  const stackedScale = Math.min(
    wanted,
    width / STACKED_MIN_WIDTH,
    height /
      stackedHeight({
        ...contents,
        internals: hasConditions && hasThirdCard(contents) ? ['savedState'] : [],
      }),
  );
  // The wide arrangement reads better, so it is worth a slightly smaller scale.
  const prefersStacked = stackedScale > wideScale * 1.12;
  const fullScale = prefersStacked ? stackedScale : wideScale;
  // The conditions give way before the cards or the type do.
  if (contents.keepsScale && hasConditions && fullScale < wanted)
    return stageLayout({ ...size, hasConditions: false });
  const smallest =
    size.keepsScale === true && size.phone === true
      ? wanted
      : SMALLEST_SCALE_WITH_CARDS * Math.min(1, wanted);
  const hasCards = !isPlain && fullScale >= smallest;
  const stacked = !hasCards || prefersStacked;
  const scale = hasCards
    ? fullScale
    : Math.min(wanted, width / LANES_MIN_WIDTH, height / (lanesHeight + contents.bar));
  const area = { width: width / scale, height: height / scale };
  const extras = hasCards ? fittingExtras(area.height, contents) : { card: 0, details: 0 };
  const regions = !hasCards
    ? (isPlain ? plainRegions : lanesOnlyRegions)(area, contents)
    : stacked
      ? stackedRegions(area, contents, extras)
      : wideRegions(area, contents, size.scale === undefined ? SWITCH_HEIGHT : 10);
  const { cluster, gap } = regions;

  const laneHeight = (cluster.height + gap) / contents.count - gap;
  // Beside a short log, the conditions would leave no room for the records.
  const isShort = hasConditions && cluster.width < 560 && cluster.height >= 92 * contents.count;
  const hasDetailsBelow = stacked || isShort;
  const detailsHeight = stacked ? extras.details : isShort ? CONDITIONS_HEIGHT : 0;
  const { gap: rowGap, ...measured } = rowMeasures(cluster.height, contents, {
    details: detailsHeight,
    stacked,
  });
  const measures = isPlain || !hasClients ? null : measured;
  const logHeight = measures?.logHeight ?? laneHeight - detailsHeight;
  const needed = hasConditions
    ? cluster.width >= 680
      ? CONDITIONS_WIDTH + 8
      : 215
    : Math.max(...internals.map((name) => DETAIL_WIDTHS[name] ?? 0));
  const share = internals.length > 3 && hasController ? cluster.width * 0.42 : needed;
  const detailsWidth =
    hasDetailsBelow || !hasDetails(contents)
      ? 0
      : clamp(share, {
          min: Math.min(needed, 170),
          max: Math.min(400, cluster.width * (hasConditions ? 0.46 : 0.42)),
        });
  const roomy =
    logHeight >= (measures ? 68 : 84) && cluster.width - detailsWidth >= (isPlain ? 480 : 580);
  const head = roomy ? 'badge' : logHeight >= 53.5 ? 'three-lines' : 'two-lines';
  const hasEpochColumn = roomy && measures !== null && detailsWidth === 0;
  const digits = Math.min(4, Math.max(1, ...brokers.map((id) => `${id}`.length)));
  const logX =
    cluster.x + HEAD_WIDTH[head] + (hasClients ? 9 * (digits - 1) : head === 'two-lines' ? 52 : 0);
  const log = {
    x: logX,
    width:
      cluster.x +
      cluster.width -
      detailsWidth -
      (stacked ? 6 : 14) -
      (hasEpochColumn ? EPOCH_COLUMN : 0) -
      logX,
  };
  const cellSize = Math.round(
    clamp(Math.min(logHeight * (measures ? 0.58 : 0.47) + 12, logHeight - 6, log.width / 5 - 7), {
      min: 28,
      max: 56,
    }),
  );
  const linesHeight = Math.max(WIDE_ROW.lane, laneHeight - 6);
  const rows = scaleBand(brokers, [cluster.y, cluster.y + cluster.height])
    .paddingInner(gap / (laneHeight + gap))
    .align(0);
  const lanes = brokers.map((brokerId, index): Lane => {
    const y = rows(brokerId) ?? cluster.y;
    const box = { x: cluster.x, y, width: cluster.width, height: laneHeight };
    const spare = logHeight - cellSize;
    const details = hasDetailsBelow
      ? {
          x: box.x + 10,
          y: y + logHeight + 13,
          width: box.width - 20,
          height: detailsHeight - (hasConditions ? 6 : 16),
        }
      : {
          x: log.x + log.width + 10,
          y: y + (laneHeight - linesHeight) / 2,
          width: detailsWidth - 8,
          height: linesHeight,
        };
    return {
      brokerId,
      index,
      box,
      cellY: y + spare / 2,
      progress: null,
      details: detailsWidth + detailsHeight > 0 ? details : null,
    };
  });
  const barX = stacked ? 6 : regions.producer.x;
  const barWidth = (stacked ? area.width - 6 : logX - 90) - barX;
  return {
    ...area,
    ...regions,
    gap: measures === null ? gap : rowGap,
    scale,
    stacked,
    hasDetailsBelow,
    hasCards,
    hasThirdCard: hasThirdCard(contents),
    hasConditions,
    corner:
      stacked || size.scale !== undefined
        ? null
        : {
            x: area.width - SWITCH_WIDTH,
            y: area.height - SWITCH_HEIGHT,
            width: SWITCH_WIDTH,
            height: SWITCH_HEIGHT,
          },
    partitionBar:
      contents.bar === 0
        ? null
        : {
            x: barX,
            y: stacked ? 2 : regions.rulerY - 15,
            width: barWidth,
            height: stacked ? 24 : 26,
          },
    spacious: gap >= 28 && (isPlain || (!stacked && cluster.y >= 60)),
    internals,
    lanes,
    head,
    log,
    cellSize,
    longestLog,
    rows: measures,
    hasEpochColumn,
  };
}

/** Rows share `height` so that two brokers can think that they lead, as far as that leaves a row its least height. */
function rowMeasures(
  height: number,
  { count, hasController }: Contents,
  { details, stacked }: { details: number; stacked: boolean },
) {
  const room = height - count * details;
  const progress =
    room / count >= 120 ? 42 : room / count >= 88 || (room >= 390 && !stacked) ? 38 : 24;
  const leaders = hasController && count > 1 ? 2 : 1;
  const apart = progress > 38 ? 18 : 10;
  const gaps =
    (count - 1) * clamp((room / count) * 0.25, { min: 10, max: 30 }) +
    (leaders > 1 ? 5 : 2 * apart);
  const logHeight = Math.floor(
    clamp((room - leaders * progress - gaps) / count, { min: WIDE_ROW.lane, max: 86 }),
  );
  const left = room - count * logHeight - progress - Math.min(3, count) * apart;
  const gap = clamp(left / Math.max(1, count - 1), { min: ROW_GAP.least, max: 38 });
  return { height: logHeight + details, logHeight, progress, apart, gap };
}

type Area = Pick<Box, 'width' | 'height'>;
type Regions = Pick<
  StageLayout,
  'cluster' | 'gap' | 'rulerY' | 'producer' | 'consumer' | 'controller' | 'tiles'
>;

function wideRegions({ width, height }: Area, contents: Contents, cornerHeight: number): Regions {
  const { count, internals, pinnedTiles, longestLog } = contents;
  const wanted =
    longestLog === null
      ? 0
      : HEAD_WIDTH.badge + (longestLog + 1) * LESSON_PITCH + ROOM_BESIDE_LOG + 14;
  const roomy = width >= Math.max(1200, Math.min(1500, wanted + ROOMY_SIDES));
  const isCrowded = internals.length > 3;
  const margin = roomy ? 14 : 8;
  const gutter = roomy && !isCrowded ? 64 : 46;
  const clientWidth = roomy && !isCrowded ? 180 : hasDetails(contents) ? 156 : 172;
  const hasLongRows = pinnedTiles > 0 || internals.some((name) => LONG_ROWS.includes(name));
  const cardWidth =
    (roomy && !contents.hasTiles ? 166 : roomy ? 196 : 156) + (hasLongRows ? (roomy ? 54 : 44) : 0);
  const hasColumn = hasThirdCard(contents) || pinnedTiles > 0 || contents.hasTiles;
  // Traffic with the controller has its own lane, as wide as the logs can spare.
  const spare = width - (hasDetails(contents) ? 1260 : 1040);
  const unwanted = width - 2 * margin - clientWidth - gutter - cardWidth - wanted;
  const trafficLane =
    contents.hasController && contents.hasClients
      ? clamp(Math.min(spare * 0.76, unwanted), { min: 52, max: longestLog === null ? 185 : 270 })
      : 40;
  // Rows are as long as the lesson's logs need, and the clients' messages get the rest.
  const isFitted = longestLog !== null && (contents.hasConditions ? roomy : !hasDetails(contents));
  const rest = isFitted ? unwanted - trafficLane - (contents.hasConditions ? 80 : 0) : 0;
  const x = contents.hasClients
    ? margin + clientWidth + gutter + clamp(rest - 60, { min: 0, max: 110 })
    : 34;
  const isCornerTaken = cornerHeight === SWITCH_HEIGHT;
  // Rows with conditions need the width, so they end above the corner instead of beside it.
  const isAboveCorner = isCornerTaken && contents.hasConditions && !hasColumn && width < 1200;
  const right =
    width -
    margin -
    (hasColumn || (isCornerTaken && !isAboveCorner) ? cardWidth + trafficLane : 30);

  const tight = height < 100 + count * 64;
  const top = tight ? 46 : 60;
  const available = height - top - (isAboveCorner ? SWITCH_HEIGHT + 8 : tight ? 18 : 22);
  const gap = clamp((available / count) * 0.4 - 16, { min: WIDE_ROW.gap, max: 46 });
  const laneHeight = Math.min(count === 1 ? 150 : 132, (available + gap) / count - gap);
  const cardsY = top - 12;
  const controllerY = internals.length > 1 && height < 470 ? 6 : cardsY;
  const cardsHeight = height - cardsY - 10;
  const consumerHeight = clamp(cardsHeight * 0.33, { min: 84, max: 136 });
  const producerHeight = Math.min(
    internals.length > 3 ? 290 : 216,
    cardsHeight - consumerHeight - 16,
  );
  return {
    cluster: { x, y: top, width: right - x, height: rowsHeight(count, { lane: laneHeight, gap }) },
    gap,
    rulerY: tight ? 18 : 22,
    producer: { x: margin, y: cardsY, width: clientWidth, height: producerHeight },
    consumer: {
      x: margin,
      y: cardsY + producerHeight + 16,
      width: clientWidth,
      height: consumerHeight,
    },
    tiles: null,
    controller: hasColumn
      ? {
          x: right + trafficLane,
          y: controllerY,
          width: cardWidth,
          height: height - controllerY - cornerHeight,
        }
      : null,
  };
}

function lanesOnlyRegions({ width, height }: Area, { count, bar }: Contents): Regions {
  const available = height - 64 - bar;
  const gap = clamp((available / count) * 0.3, { min: WIDE_ROW.gap, max: 30 });
  const lane = Math.min(80, (available + gap) / count - gap);
  const edge = { x: 20, y: bar, width: 0, height: 0 };
  return {
    cluster: { ...stackedSpan(width), y: 46 + bar, height: rowsHeight(count, { lane, gap }) },
    gap,
    rulerY: 18 + bar,
    producer: edge,
    consumer: { ...edge, x: width - 20 },
    controller: { ...edge, y: height - 2 },
    tiles: null,
  };
}

function plainRegions(area: Area, contents: Contents): Regions {
  const cluster = grow({ x: 0, y: 0, ...area }, -STACKED_MARGIN.left);
  return { ...lanesOnlyRegions(area, contents), cluster };
}

function stackedSpan(width: number): Pick<Box, 'x' | 'width'> {
  return { x: STACKED_MARGIN.left, width: width - STACKED_MARGIN.left - STACKED_MARGIN.right };
}

function stackedRegions(
  { width, height }: Area,
  contents: Contents,
  { card, details }: Record<'card' | 'details', number>,
): Regions {
  const { count, pinnedTiles, bar } = contents;
  const top = stackedTop(contents);
  const room = height - stackedRest(contents) - card;
  const spare = room - rowsHeight(count, STACKED_ROW) - count * details;
  const check =
    contents.hasController && contents.hasClients && width < 500
      ? clamp(spare, { min: 0, max: CHECK_HEIGHT })
      : 0;
  const available = room - check;
  const gap = clamp((available / count - details) * 0.3, { min: STACKED_ROW.gap, max: 32 });
  const laneHeight = Math.min(110 + details, (available + gap) / count - gap);
  const clusterHeight = rowsHeight(count, { lane: laneHeight, gap });
  const producerWidth = (width - 20) * 0.6;
  const bottom = { x: 6, y: top + clusterHeight + 22 + check, width: width - 12 };
  return {
    cluster: { ...stackedSpan(width), y: top, height: clusterHeight },
    gap,
    rulerY: top - 30,
    producer: { x: 6, y: 2 + bar, width: producerWidth, height: 60 },
    consumer: { x: producerWidth + 14, y: 2 + bar, width: width - producerWidth - 20, height: 60 },
    controller: card === 0 ? null : { ...bottom, height: card },
    tiles:
      pinnedTiles === 0
        ? null
        : { ...bottom, y: bottom.y + card + 2, height: pinnedTiles * TILE_ROW },
  };
}

export function laneOf({ lanes }: StageLayout, brokerId: unknown): Lane | undefined {
  return lanes.find((lane) => lane.brokerId === brokerId);
}
