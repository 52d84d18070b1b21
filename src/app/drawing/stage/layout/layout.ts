/**
 * Reserves a place for each kind of mark. The places depend on the stage's size and the run; `rows.ts` fits the rows to a state.
 *
 *   wide                                                                       stacked (phones, small embeds)
 *                              offset 0  1  2                                  [Producer] [Consumer]
 *   [Producer]  wires  [ head | log | fetches | notes | epoch ]  wires  comparison    | [ head | log | fetches | epoch ] |
 *                      [ head | log | fetches | notes | epoch ]         [Controller]  | [ notes                        ] |
 *   [Consumer]         [ head | log | fetches | notes | epoch ]         sessions       comparison          request
 *                                                                                     [ Controller                     ]
 */
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { RunInfo } from '#worker/protocol/index';
import { clamp, grow, middleOf, rightOf, type Box } from '../../../ui/layout/geometry';
import {
  CONTROL,
  controlSize,
  linesHeight,
  rowControlSizes,
  widthTakenBy,
  type ControlNeeds,
  type RowControls,
} from './controls';
import { isComplete } from './emphasis';
import { headSizeFor } from './head';
import type { StageLayout, Surroundings } from './regions';
import { leastRowsHeight, placeRows, rowMeasures } from './rows';
import {
  CELL,
  COMPARISON_HEIGHT,
  CORNER,
  GAP,
  LEAST_WIDTH,
  ROW,
  STACK,
  STACKED,
  widthsAt,
  type Widths,
} from './sizes';

export interface StageSize {
  /** The stage's size in CSS pixels. */
  readonly width: number;
  readonly height: number;
  readonly brokers: readonly BrokerId[];
  /** The scale to use if everything fits. By default it is derived from the stage's size. */
  readonly scale?: number | undefined;
  readonly phone?: boolean;
  readonly hasController?: boolean;
  /** Whether followers show MiniKafka's conditions for the ISR, in the place of their internals. */
  readonly hasConditions?: boolean;
  /** If false, no space is reserved for the clients' cards or for requests. */
  readonly hasClients?: boolean;
  /** If false, no space is reserved for leader epochs, or for a deposed leader's progress bars. */
  readonly hasEpochs?: boolean;
  readonly internals?: readonly Internal[];
  /** How many records a lesson's longest log will have; null without a lesson. */
  readonly longestLog?: number | null;
  /** Whether the stage shows one of several partitions, and so needs a bar with the partition's name and a back button. */
  readonly hasPartitionBar?: boolean;
  /** Whether the brokers' rows fill the whole stage, without cards, offset numbers or requests. */
  readonly isPlain?: boolean;
  /** Whether a small stage drops its cards instead of shrinking its text. */
  readonly keepsScale?: boolean | undefined;
  readonly controls?: ControlNeeds | null;
}

type Area = Pick<Box, 'width' | 'height'>;
type Contents = Required<Omit<StageSize, 'width' | 'height' | 'scale' | 'keepsScale'>>;

const SMALLEST_SCALE_WITH_CARDS = 0.7;
/** The wide layout is easier to read, so the stacked layout is chosen only if its scale is larger by this factor. */
const WIDE_BONUS = 1.12;
/** The size up to which a stage keeps a scale of 1. */
const LAPTOP = { width: 1400, height: 520 };
/** The margins around the brokers' rows. The `roomy` ones apply on a tall stage, and `side` where no card is beside the rows. */
const EDGE = { top: 46, roomyTop: 60, bottom: 8, roomyBottom: 20, side: 34 };
const BAR_HEIGHT = 28;
/** The width that the rest of the layout gains when the clients' cards and their wires are left out. */
const WITHOUT_CLIENTS = 440;
/**
 * A lesson's preferred widths: of an offset's column, of the notes, and the most that is added to the clients' wires. The notes
 * widen only while the columns stay `leastPitch` times as wide as usual.
 */
const LESSON = { pitch: 86, leastPitch: 1.1, notes: 240, clientWires: 90 };
const CARD_HEIGHT = {
  producer: 216,
  crowdedProducer: 290,
  consumer: 100,
  controller: 124,
  withLongRows: 310,
};
/** How many narrow records must still fit in the log beside a broker's controls: the preferred number, then the least. */
const LOG_BESIDE_CONTROLS = [5, 3];
const HEAD_BESIDE_CONTROLS = 124;
/** With more internals than this, the rows and the cards use their largest sizes for internals. */
const FEW_INTERNALS = 3;

/** The internals that add lines to a row's notes. The others appear on the cards. */
const ROW_INTERNALS: readonly Internal[] = [
  'metadataLog',
  'partitionEpoch',
  'brokerEpochs',
  'fetchTimers',
  'epochCache',
  'savedState',
];
/** The space for a row's lines of internals: the least and the preferred width, and the height when they are under the log. */
const DETAILS = {
  conditions: { least: 215, width: 308, height: 38 },
  few: { least: 150, width: 200, height: 36 },
  many: { least: 170, width: 440, height: 72 },
};
/** The internals with long rows, for which the controller's card gets `LONG_ROWS_WIDTH` wider. */
const LONG_ROWS: readonly Internal[] = ['metadataLog', 'eligibleLeaderReplicas', 'brokerEpochs'];
const LONG_ROWS_WIDTH = 70;
const WIDEST_CARD = 238;
const CARD_LINE = 18;

function detailsOf({ hasController, hasConditions, internals }: Contents) {
  if (hasConditions) return DETAILS.conditions;
  const listed = hasController ? ROW_INTERNALS : ['fetchTimers'];
  if (!internals.some((name) => listed.includes(name))) return null;
  return internals.length > FEW_INTERNALS ? DETAILS.many : DETAILS.few;
}

/** Whether there is a card besides the clients': the controller's, or the card with MiniKafka's saved state. */
function hasThirdCard({ hasController, internals }: Contents): boolean {
  return hasController || internals.includes('savedState') || internals.includes('producerState');
}

function contentsIn(size: Partial<StageSize> & Pick<StageSize, 'brokers'>): Contents {
  return {
    hasController: true,
    hasConditions: false,
    hasClients: true,
    hasEpochs: true,
    internals: [],
    longestLog: null,
    hasPartitionBar: false,
    isPlain: false,
    phone: false,
    controls: null,
    ...size,
  };
}

/** The height for a rule's compared values under the rows of the stacked layout. A lesson without a controller or epochs needs none. */
function comparisonHeight({ hasClients, hasController, hasEpochs, longestLog }: Contents): number {
  const isNeeded = hasController || hasEpochs || longestLog === null;
  return hasClients && isNeeded ? STACK.comparison : 0;
}

/** The least height that the stacked layout needs above and below its rows. */
function stackedRest(contents: Contents): number {
  return (
    (contents.hasPartitionBar ? BAR_HEIGHT : 0) +
    (contents.hasClients ? STACK.clients.min : 0) +
    comparisonHeight(contents) +
    STACK.ruler +
    EDGE.bottom +
    (hasThirdCard(contents) ? STACK.controller : 0)
  );
}

/**
 * The height in pixels that the stage needs on a phone. Published embeds compute their iframe's height from it, so it must never
 * grow.
 */
export function phoneStageHeight(
  brokers: number,
  internals: readonly Internal[] = [],
  run: Pick<RunInfo, 'partitions' | 'capabilities'> | null = null,
): number {
  const hasController = run?.capabilities.controller ?? true;
  const hasPartitionBar = (run?.partitions.length ?? 0) > 0;
  const kind = { hasController, hasConditions: !hasController, internals, hasPartitionBar };
  const contents = contentsIn({ brokers: [], ...kind });
  const { length } = internals;
  const details = !hasController ? 40 : detailsOf(contents) ? 16 + 17 * Math.min(length, 4) : 0;
  const card = hasThirdCard(contents) ? 46 + CARD_LINE * Math.min(length, 5) : 0;
  return (
    (hasController ? 140 : 112) +
    (hasPartitionBar ? BAR_HEIGHT : 0) +
    Math.max(1, brokers) * (76 + details) +
    card
  );
}

/** The smallest scale that is still readable. It shrinks the stage's smallest font from 14 px to 11 px. */
export const READABLE_SCALE = 11 / 14;

/** The scale for a size in pixels: 1 on a laptop, up to 1.5 on a large screen. */
export function stageScale(size: Pick<StageSize, 'width' | 'height' | 'phone'>): number {
  if (size.phone === true) return 1;
  const fitting = Math.min(size.width / LAPTOP.width, size.height / LAPTOP.height);
  return clamp(fitting, { min: 1, max: 1.5 });
}

/**
 * Chooses the wide or the stacked layout, whichever keeps the text larger. If neither fits at the wanted scale, the picture
 * shrinks.
 */
function arrangementOf(size: StageSize, contents: Contents) {
  // On a low stage that shows all internals, the font shrinks to 13 px so that more lines fit.
  const isLow = isComplete(contents.internals) && size.height < 420 && !contents.phone;
  const wanted = size.scale ?? (isLow ? 0.93 : stageScale(size));
  const scaleFor = (width: number, height: number): number =>
    Math.min(wanted, Math.max(1, size.width) / width, Math.max(1, size.height) / height);
  const { length } = contents.brokers;
  const edges = EDGE.top + EDGE.bottom;
  const wideHeight = Math.max(edges + leastRowsHeight(length, 0), 2 * CARD_HEIGHT.controller);
  const wide = scaleFor(LEAST_WIDTH.wide, wideHeight);
  const stacked = Math.max(
    scaleFor(LEAST_WIDTH.stacked, stackedRest(contents) + leastRowsHeight(length, 0)),
    scaleFor(LEAST_WIDTH.phone, stackedRest(contents) + leastRowsHeight(length, ROW.note.oneLine)),
  );
  const isStacked = stacked > wide * WIDE_BONUS;
  const scale = isStacked ? stacked : wide;
  const smallest =
    size.keepsScale === true ? wanted : SMALLEST_SCALE_WITH_CARDS * Math.min(1, wanted);
  if (scale >= smallest && !contents.isPlain) return { scale, stacked: isStacked, hasCards: true };
  const bare = STACK.ruler + EDGE.bottom + (contents.hasPartitionBar ? BAR_HEIGHT : 0);
  return {
    scale: scaleFor(LEAST_WIDTH.phone, bare + leastRowsHeight(length, 0)),
    stacked: true,
    hasCards: false,
  };
}

export function stageLayout(size: StageSize): StageLayout {
  const contents = contentsIn(size);
  const { scale, stacked, hasCards } = arrangementOf(size, contents);
  const area = { width: Math.max(1, size.width) / scale, height: Math.max(1, size.height) / scale };
  const details = detailsOf(contents);
  // Lines of internals need width in the rows, so the other places are sized as on a narrower stage.
  const widths = stacked
    ? STACKED
    : widthsAt(
        area.width +
          (contents.hasClients
            ? -(details === DETAILS.many && isComplete(contents.internals)
                ? details.width
                : (details?.least ?? 0) / 2)
            : WITHOUT_CLIENTS),
      );
  const hasCorner = !stacked && size.scale === undefined && contents.hasClients;
  const cornerHeight = hasCorner ? CORNER.height : 0;
  const around = stacked
    ? stackedSurroundings(area, contents, { hasCards, scale })
    : wideSurroundings(area, contents, { widths, cornerHeight, scale });
  const places = {
    ...area,
    ...around,
    ...placesWithControls(around.cluster, contents, { widths, scale }),
    controls: contents.controls,
    scale,
    stacked,
    hasCards,
    cornerHeight,
    isrPadding: widths.isrPadding,
    hasThirdCard: hasThirdCard(contents),
    hasConditions: contents.hasConditions,
    internals: contents.internals,
    longestLog: contents.longestLog,
  };
  const barEnd = stacked ? area.width - widths.margin : around.cluster.x + widths.head / 3;
  const bar = { x: widths.margin, y: stacked ? 2 : around.rulerY - 15, height: BAR_HEIGHT - 4 };
  return {
    ...places,
    partitionBar: contents.hasPartitionBar ? { ...bar, width: barEnd - bar.x } : null,
    lanes: placeRows(
      places,
      contents.brokers.map((brokerId) => ({ brokerId })),
    ),
  };
}

/**
 * Divides a row, with the first arrangement of a broker's buttons that leaves the log wide enough. The stacked layout
 * reserves no space for those buttons.
 */
function placesWithControls(
  cluster: Box,
  contents: Contents,
  { widths, scale }: { widths: Widths; scale: number },
) {
  const { controls } = contents;
  const sizes = controls === null || widths === STACKED ? [] : rowControlSizes(controls, scale);
  const fitting = sizes
    .map((size) => ({ size, places: placesInRow(cluster, contents, widths, size) }))
    .filter(({ size, places }) =>
      size.isBelow
        ? size.height + CONTROL.head.min <= places.rows.logHeight &&
          size.width + 2 * (places.head.padding + places.head.radius) <= widths.head
        : size.height <= places.rows.logHeight,
    );
  const [best] = LOG_BESIDE_CONTROLS.flatMap((records) =>
    fitting.filter(({ places }) => places.log.width >= records * CELL.pitch),
  );
  return best?.places ?? placesInRow(cluster, contents, widths, null);
}

/** Divides a row from left to right. The notes go under the log where their column would leave the records too narrow. */
function placesInRow(
  cluster: Box,
  contents: Contents,
  widths: Widths,
  rowControls: RowControls | null,
) {
  const { brokers, longestLog, isPlain, hasClients, hasEpochs, hasController } = contents;
  const details = detailsOf(contents);
  const columns = longestLog === null ? (widths === STACKED ? 5 : 4) : Math.min(6, longestLog + 1);
  const leaders = isPlain || !hasClients ? 0 : hasController && hasEpochs ? 2 : 1;
  const epochX = rightOf(cluster) - (hasEpochs && leaders > 0 ? widths.epoch : widths.isrPadding);
  const fetches = leaders === 0 ? 0 : widths.fetches;
  const digits = Math.min(4, Math.max(1, ...brokers.map((id) => `${id}`.length)));
  const head = Math.min(
    widths.head,
    widthTakenBy(rowControls) > 0 ? HEAD_BESIDE_CONTROLS : Infinity,
  );
  const logX = cluster.x + (isPlain ? widthsAt(2.4 * cluster.width).head : head);
  const x = logX + 9 * (digits - 1) + widthTakenBy(rowControls);
  const shared = epochX - fetches - x;
  const leastNotes = isPlain ? 0 : (details?.least ?? widths.notes);
  const given = { count: brokers.length, leaders, isrPadding: widths.isrPadding };
  const below = rowMeasures(cluster.height, { ...given, notes: details?.height ?? 0 });
  const pitch = (shared - leastNotes) / columns;
  const hasNotesBelow =
    !isPlain &&
    cluster.height + 0.01 >= leastRowsHeight(brokers.length, ROW.note.oneLine) &&
    pitch <
      (widths === STACKED && below.logHeight >= CELL.phonePitch - 10
        ? CELL.phonePitch
        : CELL.pitch);
  const rows = hasNotesBelow ? below : rowMeasures(cluster.height, { ...given, notes: null });
  const spare =
    longestLog === null ? 0 : shared - (longestLog + 1) * widths.pitch * LESSON.leastPitch;
  const wanted = Math.max(details?.width ?? leastNotes, Math.min(LESSON.notes, spare));
  const notes = clamp(
    shared - columns * (isComplete(contents.internals) ? CELL.pitch : widths.pitch),
    {
      min:
        cluster.width < LEAST_WIDTH.phone
          ? 0
          : clamp(shared - columns * CELL.pitch, {
              min: Math.min(widths.notes, leastNotes),
              max: leastNotes,
            }),
      max: wanted,
    },
  );
  const log = { x, width: shared - (hasNotesBelow ? 0 : notes) };
  const byHeight = Math.min(
    rows.logHeight - 6,
    rows.logHeight * 0.58 + 12,
    longestLog === null && !isPlain ? CELL.unscripted : Infinity,
  );
  return {
    rows,
    head: headSizeFor({ width: logX - cluster.x, height: rows.logHeight }),
    rowControls,
    log,
    fetchesEnd: x + log.width + fetches,
    epochX,
    cellSize: Math.round(clamp(Math.min(byHeight, (1.1 * log.width) / columns), CELL)),
  };
}

function wideSurroundings(
  { width, height }: Area,
  contents: Contents,
  { widths, cornerHeight, scale }: { widths: Widths; cornerHeight: number; scale: number },
): Surroundings {
  const { brokers, internals, longestLog, hasClients } = contents;
  const { margin } = widths;
  const hasColumn = hasThirdCard(contents);
  const hasLongRows = internals.some((name) => LONG_ROWS.includes(name));
  const cardWidth = hasLongRows
    ? Math.min(widths.controller + LONG_ROWS_WIDTH, WIDEST_CARD)
    : widths.controller;
  const wires = contents.hasController && hasClients ? widths.controllerWires : EDGE.side;
  const left = hasClients ? margin + widths.clients + widths.clientWires : EDGE.side;
  const right = hasColumn ? wires + cardWidth + margin : EDGE.side;
  // Rows are only as long as a lesson needs. The spare width goes to the clients' wires, and then to the right margin.
  const notes = detailsOf(contents)?.width ?? LESSON.notes;
  const row = widths.head + widths.fetches + notes + widths.epoch;
  const spare =
    longestLog === null
      ? 0
      : Math.max(0, width - left - right - row - (longestLog + 1) * LESSON.pitch);
  const x = left + Math.min(LESSON.clientWires, spare / 2);
  const isBesideCorner = !hasColumn && spare - (x - left) >= CORNER.width - right;
  const end = width - (isBesideCorner ? CORNER.width : right);

  const isRoomy = height >= 2 * leastRowsHeight(brokers.length, 0) + EDGE.roomyTop;
  const hasMargins = isRoomy && widths.isrPadding > 7;
  const minimum =
    contents.controls?.hasMinimum === true ? controlSize(contents.controls, scale) : 0;
  const top = Math.max(
    hasMargins ? EDGE.roomyTop : EDGE.top + widths.isrPadding - widthsAt(0).isrPadding,
    minimum + GAP.labelled + widths.isrPadding - 2,
  );
  const callsWidth = width - x - (cornerHeight > 0 ? CORNER.width : margin);
  const callsHeight = callsHeightIn(callsWidth, contents, scale);
  const bottom =
    (hasMargins
      ? EDGE.roomyBottom
      : EDGE.bottom +
        (brokers.length < 6 ? widths.isrPadding : widths.isrPadding - widthsAt(0).isrPadding)) +
    Math.max(callsHeight, hasColumn || isBesideCorner ? 0 : cornerHeight - EDGE.bottom);
  const cluster = { x, y: top, width: end - x, height: height - top - bottom };

  const clients = { x: margin, width: widths.clients };
  const consumer = {
    ...clients,
    y: height - EDGE.bottom - CARD_HEIGHT.consumer - (isRoomy ? 2 * CARD_LINE : widths.isrPadding),
  };
  const isCrowded = internals.length > FEW_INTERNALS;
  const producerHeight =
    CARD_HEIGHT[isCrowded ? 'crowdedProducer' : 'producer'] +
    linesHeight(contents.controls, scale, contents.controls?.producer ?? 0);
  const column = { x: width - margin - cardWidth, width: cardWidth };
  const comparisonWidth = Math.max(widths.comparison, cardWidth);
  const least = margin + COMPARISON_HEIGHT;
  // The controller's card is centred vertically, but moves up if its rows need the height.
  const bottomY = height - Math.max(margin, cornerHeight);
  const under = hasLongRows ? CARD_HEIGHT.withLongRows : 0;
  const centred = middleOf(cluster) - CARD_HEIGHT.controller / 2;
  const cardY = isCrowded ? least : Math.max(least, Math.min(centred, bottomY - under));
  return {
    cluster,
    rulerY: hasMargins ? 22 : 14,
    producer: { ...clients, y: top, height: Math.min(producerHeight, consumer.y - top - margin) },
    consumer: { ...consumer, height: height - EDGE.bottom - consumer.y },
    controller: hasColumn ? { ...column, y: cardY, height: bottomY - cardY } : null,
    comparison: hasColumn
      ? {
          x: width - (widths.comparison > cardWidth ? margin / 2 : margin) - comparisonWidth,
          y: margin,
          width: comparisonWidth,
          height: cardY - 2 * margin,
        }
      : null,
    calls:
      callsHeight === 0
        ? null
        : { x, y: height - callsHeight - CONTROL.gap, width: callsWidth, height: callsHeight },
  };
}

function callsHeightIn(width: number, { controls }: Contents, scale: number): number {
  if (controls?.brokers !== 'calls') return 0;
  return linesHeight(controls, scale, width >= CONTROL.calls / Math.min(1, scale) ? 1 : 2);
}

function stackedSurroundings(
  area: Area,
  contents: Contents,
  { hasCards, scale }: { hasCards: boolean; scale: number },
): Surroundings {
  const { width, height } = area;
  const { brokers, internals } = contents;
  const { margin, clientWires, controllerWires } = STACKED;
  const whole = { x: margin, width: width - 2 * margin };
  const bar = contents.hasPartitionBar ? BAR_HEIGHT : 0;
  const hasClients = hasCards && contents.hasClients;
  const hasCard = hasCards && hasThirdCard(contents);
  // The cards get more lines only from the height that the brokers' rows do not need.
  const below = ROW.note.oneLine + (detailsOf(contents)?.height ?? 0);
  const needed =
    leastRowsHeight(brokers.length, width < LEAST_WIDTH.stacked ? below : 0) +
    (contents.phone || internals.length > 0 ? 0 : brokers.length * ROW.growth);
  const calls = callsHeightIn(whole.width, contents, scale);
  const spare = Math.max(0, height - stackedRest(contents) - needed - calls);
  const lines = Math.min(Math.floor(spare / CARD_LINE), 1 + Math.min(internals.length, 5));
  const moreLines = hasCard && (internals.length > 0 || !contents.phone) ? lines : 0;
  const card = hasCard ? STACK.controller + moreLines * CARD_LINE : 0;
  const isHigh = spare >= (moreLines + 1) * CARD_LINE;
  const clients = hasClients ? STACK.clients[isHigh ? 'max' : 'min'] : 0;
  const comparison = hasCards ? comparisonHeight(contents) : 0;

  const top = bar + clients + STACK.ruler;
  const cluster = {
    x: clientWires,
    y: top,
    width: width - clientWires - controllerWires,
    height: height - top - EDGE.bottom - comparison - card - calls,
  };
  const producer = { x: margin, y: bar + margin, width: whole.width * 0.58, height: clients };
  const consumerX = rightOf(producer) + margin;
  const controller = { ...whole, y: height - margin - calls - card, height: card };
  return {
    cluster: contents.isPlain ? grow({ x: 0, y: 0, ...area }, -14) : cluster,
    rulerY: top - 30,
    producer,
    consumer: { ...producer, x: consumerX, width: width - margin - consumerX },
    controller: hasCard ? controller : null,
    comparison:
      comparison > 0 ? { ...whole, y: controller.y - comparison, height: comparison - 2 } : null,
    calls: calls === 0 ? null : { ...whole, y: height - calls, height: calls },
  };
}
