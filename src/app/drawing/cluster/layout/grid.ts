/**
 * Divides the cluster view into regions. They depend on its size, the brokers, the partitions and the lesson, never
 * on the state, so nothing jumps.
 *
 *   wide                                          side                              stacked
 *                      orders-0 orders-1          [Producer]          orders-0      [Producer] [Consumer]
 *   [Producer] [ head  [a b]    [c]   ] [Contr.]  [Consumer]   [ head [a b]   ]            orders-0
 *   [Consumer] [ head  [a b]          ]           [Controller] [ head [a b]   ]     [ head [a b]        ]
 *                                                                                   [ Controller        ]
 *
 * A `bare` view is too small for cards. Lengths are in the stage's units, in which the smallest type is 14.
 */
import { sum } from 'd3';
import type { BrokerId } from '#core/ids';
import { zoneName } from '#i18n/zone-name';
import { bottomOf, clamp, rightOf, type Box, type Size } from '../../../ui/layout/geometry';
import {
  linesHeight,
  rowControlSizes,
  widthTakenBy,
  type ControlNeeds,
} from '../../stage/layout/controls';
import { LEAST_WITHOUT_CONTROLS } from '../../stage/layout/cards';
import { widthOf } from '../../stage/layout/labels';
import { READABLE_SCALE, stageLayout, stageScale, type StageSize } from '../../stage/layout/layout';
import stage from '#texts/stage';
import { headingStyle, type HeadingStyle } from './headings';

export interface GridSize extends Pick<
  StageSize,
  'width' | 'height' | 'scale' | 'phone' | 'brokers' | 'controls'
> {
  /** The partitions, by index. */
  readonly names: readonly string[];
  readonly hasConsumer: boolean;
  readonly zones?: readonly string[];
  /** How much of the spare width each column gets; the same by default. */
  readonly weights?: readonly number[] | undefined;
  readonly hasDisks?: boolean;
  readonly hasReplicaLists?: boolean;
}

type Arrangement = 'wide' | 'side' | 'stacked' | 'bare';

export interface Row {
  readonly brokerId: BrokerId;
  readonly box: Box;
}

export interface Grid extends Record<'producer' | 'consumer' | 'controller', Box> {
  /** Pixels per unit. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly cornerHeight: number;
  readonly arrangement: Arrangement;
  /** The box around all rows, and the space between two of them. */
  readonly area: Box;
  readonly gap: number;
  readonly rows: readonly Row[];
  /** Each reaches from its heading to the last row. */
  readonly columns: readonly Box[];
  readonly heading: HeadingStyle;
  /** The room for a broker's name and state, at the left end of its row. */
  readonly headWidth: number;
  readonly controls: ControlNeeds | null;
  /** The room for a broker's controls, at the end of its head; null if there is none. */
  readonly rowControls: Size | null;
  /** The widths of the zones' names before the rows, and of the disks after each head; 0 if they have no room. */
  readonly zoneStrip: number;
  readonly diskStrip: number;
  /** A replica has its role above its records, or beside them, or it is only a mark. */
  readonly look: 'log' | 'line' | 'mark';
  /** `inset` is the space on each side of it in its column, and `lane` the room at its right end for what travels. */
  readonly replica: Record<'height' | 'inset' | 'lane', number>;
  /** Where messages and links run up and down beside the rows. */
  readonly margins: { readonly left: number; readonly right: number };
  /** How much of the right end of the controller's strip the page's Legend button can cover. */
  readonly legendRoom: number;
}

const WIDE_MIN_WIDTH = 1100;
const SIDE_MIN_WIDTH = 860;
const STACKED_MIN_WIDTH = 390;
const SMALLEST_SCALE_WITH_CARDS = 0.7;
const CARD = { client: 184, controller: 186, side: 172, stacked: 58, strip: 52 };
const GUTTER = 24;
const STACKED_MARGIN = { left: { min: 12, max: 18 }, right: 19 };
/** A row's words begin about this far from its left end. */
const ROW_PADDING = 4;
/** The page's Legend button with its margins, in pixels. */
const LEGEND_WIDTH = 88;
/** The tallest heading, and the lowest row with its gap. */
const LEAST = { heading: 80, row: 40 };
const HEAD = { large: 172, plain: 136, zoned: 154, narrow: 71 };
/** The width of a column: at least this for a finger, for a log, for all words; and at most. */
const PITCH = { least: 24, log: 46, roomy: 122, most: 260 };
const STRIP = { zone: 22, disks: 120 };
/** Two disks fit under one another in a row of this pitch. */
const DISKS_HEIGHT = 92;
/** A column that a lesson is not about keeps this share of an even width, and room for its words. */
const UNFAVOURED = { share: 0.75, width: PITCH.roomy };

function arrangementOf(size: GridSize): { arrangement: Arrangement; scale: number } {
  const { width, height, brokers, names } = size;
  const wanted = size.scale ?? stageScale(size);
  const gridHeight = LEAST.heading + brokers.length * LEAST.row;
  const fit = (across: number, down: number): number =>
    Math.min(wanted, Math.max(1, width) / across, Math.max(1, height) / down);
  const beside = fit(SIDE_MIN_WIDTH, Math.max(280, gridHeight + 8));
  const stacked = fit(STACKED_MIN_WIDTH, gridHeight + CARD.stacked + CARD.strip + 8);
  // Only a presentation sets the scale. On a small screen, it drops the cards before its type becomes unreadable.
  const isPresented = size.scale !== undefined && size.phone === true;
  const smallest = isPresented ? READABLE_SCALE : SMALLEST_SCALE_WITH_CARDS;
  if (Math.max(beside, stacked) < smallest * Math.min(1, wanted))
    return { arrangement: 'bare', scale: fit(STACKED_MIN_WIDTH, gridHeight) };
  if (stacked > beside * 1.12) return { arrangement: 'stacked', scale: stacked };
  // The columns get the width of the controller's card before their words have to go.
  const isWide = width / beside >= Math.max(WIDE_MIN_WIDTH, 570 + names.length * 98);
  return { arrangement: isWide ? 'wide' : 'side', scale: beside };
}

/** The left and right end of the rows, and the heights between which the headings and the rows lie. */
function roomOf(
  arrangement: Arrangement,
  { width, height, corner, columns }: Record<'width' | 'height' | 'corner' | 'columns', number>,
): Box {
  const between = (left: number, right: number, top: number, bottom: number): Box => ({
    x: left,
    y: top,
    width: width - left - right,
    height: height - top - bottom,
  });
  const { right } = STACKED_MARGIN;
  // Produced records travel down the left margin, which is as wide as the columns allow.
  const left = clamp(width - right - HEAD.narrow - columns * PITCH.least, STACKED_MARGIN.left);
  switch (arrangement) {
    case 'wide':
      return between(2 * GUTTER + CARD.client, 2 * GUTTER + CARD.controller, 12, 16);
    case 'side':
      return between(8 + CARD.side + GUTTER, right, 4, Math.max(6, corner));
    case 'stacked':
      return between(left, right, CARD.stacked + 6, CARD.strip + 8);
    case 'bare':
      return between(left, right, 2, 4);
  }
}

function headWidthOf(
  count: number,
  { width, rowHeight, namesZone }: { width: number; rowHeight: number; namesZone: boolean },
): number {
  if (rowHeight >= 56 && width - HEAD.large >= count * PITCH.roomy) return HEAD.large;
  const spare =
    width - count * (width - HEAD.narrow >= count * PITCH.log ? PITCH.log : PITCH.least);
  return clamp(spare, { min: HEAD.narrow, max: namesZone ? HEAD.zoned : HEAD.plain });
}

/** Rows are far enough apart for a record to pass between two replicas. `pitch` is that of the narrowest column. */
function replicaOf(pitch: number, rowPitch: number): Pick<Grid, 'look' | 'replica'> {
  const inset = pitch >= 150 ? 9 : pitch >= 110 ? 6 : pitch >= 76 ? 4 : 2.5;
  const lane = pitch >= 150 ? 40 : pitch >= 110 ? 26 : pitch >= 76 ? 20 : 0;
  if (Math.ceil(pitch) >= PITCH.log && rowPitch >= 68)
    return {
      look: 'log',
      replica: { inset, lane, height: clamp(rowPitch - 26, { min: 50, max: 96 }) },
    };
  if (pitch >= 76)
    return {
      look: 'line',
      replica: { inset, lane, height: clamp(rowPitch - 18, { min: 28, max: 40 }) },
    };
  const side = clamp(Math.min(pitch - 5, rowPitch - 18), { min: 19, max: 34 });
  return { look: 'mark', replica: { inset: (pitch - side) / 2, lane: 0, height: side } };
}

function columnWidths({ names, weights = [] }: GridSize, room: number): readonly number[] {
  const even = Math.min(PITCH.most, room / names.length - 0.3);
  const least = Math.min(even, Math.max(UNFAVOURED.width, even * UNFAVOURED.share));
  const shares = names.map((_, index) => Math.max(1, weights[index] ?? 1) ** 2);
  return shares.map((share) => least + ((even - least) * names.length * share) / sum(shares));
}

function stripsOf(
  { names, zones = [], hasDisks = false }: GridSize,
  { width, rowHeight }: { width: number; rowHeight: number },
): Pick<Grid, 'zoneStrip' | 'diskStrip'> {
  const namesZones =
    zones.length > 0 &&
    width - HEAD.narrow - STRIP.zone >= names.length * PITCH.least &&
    zones.every((zone) => widthOf({ text: stage().zone(zoneName(zone)), bold: true }) <= rowHeight);
  const holdsDisks =
    hasDisks &&
    rowHeight >= DISKS_HEIGHT &&
    width - HEAD.plain - STRIP.disks >= names.length * PITCH.roomy;
  return { zoneStrip: namesZones ? STRIP.zone : 0, diskStrip: holdsDisks ? STRIP.disks : 0 };
}

export function gridOf(size: GridSize): Grid {
  const { brokers, names, zones = [], hasReplicaLists = false } = size;
  const { arrangement, scale } = arrangementOf(size);
  const [width, height] = [Math.max(1, size.width) / scale, Math.max(1, size.height) / scale];
  const corner = stageLayout(size).cornerHeight;
  const room = roomOf(arrangement, { width, height, corner, columns: names.length });
  const rowHeight = (room.height - LEAST.heading) / brokers.length;
  const { zoneStrip, diskStrip } = stripsOf(size, { width: room.width, rowHeight: rowHeight + 2 });
  const shared = room.width - zoneStrip - diskStrip;
  const { controls = null } = size;
  const isBeside = arrangement === 'wide' || arrangement === 'side';
  const sizes = controls !== null && isBeside ? rowControlSizes(controls, scale) : [];
  const [rowControls = null] = [PITCH.roomy, PITCH.log].flatMap((least) =>
    sizes.filter(
      (own) =>
        !own.isBelow &&
        own.height <= rowHeight - 6 &&
        shared - own.width - HEAD.plain >= names.length * least,
    ),
  );
  const controlsWidth = widthTakenBy(rowControls);
  const headWidth =
    controlsWidth +
    headWidthOf(names.length, {
      width: shared - controlsWidth,
      rowHeight,
      namesZone: zones.length > 0 && zoneStrip === 0,
    });
  const widths = columnWidths(size, shared - headWidth);
  const pitch = Math.min(...widths);
  const isTight = rowHeight < 76;
  const heading = headingStyle(names, { pitch, isTight, hasReplicaLists });
  const y = room.y + heading.height + (isTight || size.phone === true ? 13 : 22);
  const gap = isTight ? 6 : 10;
  const rowPitch = Math.min(
    arrangement === 'stacked' ? 190 : 136,
    (bottomOf(room) - y + gap) / brokers.length,
  );
  const area = { ...room, y, height: brokers.length * rowPitch - gap };
  return {
    scale,
    width,
    height,
    cornerHeight: corner,
    arrangement,
    area,
    gap,
    rows: brokers.map((brokerId, index) => ({
      brokerId,
      box: {
        x: area.x + zoneStrip,
        width: area.width - zoneStrip,
        y: y + index * rowPitch,
        height: rowPitch - gap,
      },
    })),
    columns: widths.map((own, index) => ({
      x: area.x + zoneStrip + headWidth + diskStrip + sum(widths.slice(0, index)),
      y: room.y,
      width: own,
      height: bottomOf(area) - room.y,
    })),
    heading,
    headWidth,
    controls,
    rowControls,
    zoneStrip,
    diskStrip,
    ...replicaOf(pitch, rowPitch),
    margins: {
      left: isBeside ? area.x - GUTTER / 2 : (area.x + ROW_PADDING) / 2,
      right: rightOf(area) + (arrangement === 'wide' ? GUTTER : STACKED_MARGIN.right) / 2,
    },
    legendRoom:
      arrangement === 'stacked' && size.phone !== true && size.scale === undefined
        ? LEGEND_WIDTH / scale
        : 0,
    ...cardPlaces(
      { arrangement, width, height: height - (arrangement === 'wide' ? corner : 0), area },
      { ...size, producerControls: linesHeight(controls, scale, controls?.producer ?? 0) },
    ),
  };
}

function cardPlaces(
  { arrangement, width, height, area }: Pick<Grid, 'arrangement' | 'width' | 'height' | 'area'>,
  { hasConsumer, producerControls }: { hasConsumer: boolean; producerControls: number },
): Pick<Grid, 'producer' | 'consumer' | 'controller'> {
  const under = (box: Box, own: number): Box => ({ ...box, y: bottomOf(box) + 8, height: own });
  switch (arrangement) {
    case 'wide': {
      const down = height - area.y - 6;
      const clients = { x: GUTTER, y: area.y, width: CARD.client };
      const producer = {
        ...clients,
        height: Math.min(
          (hasConsumer ? 216 : 300) + producerControls,
          down - (hasConsumer ? 112 : 0),
        ),
      };
      return {
        producer,
        consumer: under(producer, Math.min(120, down - producer.height - 8)),
        controller: { x: rightOf(area) + GUTTER, y: area.y, width: CARD.controller, height: down },
      };
    }
    case 'side': {
      const shared = height - 18 - (hasConsumer ? 68 : 0);
      const withControls =
        producerControls && Math.min(LEAST_WITHOUT_CONTROLS + producerControls, shared * 0.6);
      const producer = {
        x: 8,
        y: 4,
        width: CARD.side,
        height: Math.max(Math.min(200, shared * 0.46), withControls),
      };
      const consumer = under(producer, 60);
      const controller = under(hasConsumer ? consumer : producer, shared - producer.height);
      return { producer, consumer, controller };
    }
    case 'stacked': {
      const whole = { x: 2, y: 2, width: width - 4, height: CARD.stacked };
      const producer = { ...whole, width: whole.width * (hasConsumer ? 0.6 : 1) };
      const x = rightOf(producer) + 6;
      return {
        producer,
        consumer: hasConsumer ? { ...whole, x, width: rightOf(whole) - x } : whole,
        controller: { ...whole, y: bottomOf(area) + 6, height: CARD.strip },
      };
    }
    case 'bare': {
      const top = { x: 0, y: 0, width, height: 8 };
      return { producer: top, consumer: top, controller: { ...top, y: height - 8 } };
    }
  }
}

export function rowOf({ rows }: Grid, brokerId: unknown): Row | undefined {
  return rows.find((row) => row.brokerId === brokerId);
}

/** Where a row and a column meet. */
export function replicaBox({ replica }: Grid, column: Box, row: Box): Box {
  return {
    x: column.x + replica.inset,
    y: row.y + (row.height - replica.height) / 2,
    width: column.width - 2 * replica.inset,
    height: replica.height,
  };
}

/** Where records and crowns travel up and down a column. Without room for a lane, they pass between two columns. */
export function laneX({ look, replica }: Grid, column: Box): number {
  if (look === 'mark') return column.x + column.width / 2;
  return rightOf(column) - (replica.lane === 0 ? 0 : replica.inset + replica.lane / 2);
}
