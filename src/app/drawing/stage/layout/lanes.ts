import { range } from 'd3';
import type { BrokerId, LeaderEpoch, Offset } from '#core/ids';
import type { LogRecord, RecordValue } from '#core/log';
import { hasHalted } from '#core/log-dir-view';
import type { FrameData } from '#worker/protocol/index';
import { epochLook } from '../../../ui/layout/epoch-look';
import { grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { descriptions as d } from '../messages/descriptions';
import { logDirs } from '../messages/log-dirs';
import { stage as t } from '../messages/stage';
import { cellBox, isInWindow, type Columns } from './columns';
import { capturedLines } from './conditions';
import { crownPlace } from './crown';
import { describeBroker } from './describe';
import { brokerDetails } from './details';
import { isAbout, type Emphasis } from './emphasis';
import { centerOf, epochText, flow, widthOf, type Line, type Text, type Tone } from './labels';
import type { Lane, StageLayout } from './layout';
import { replicaTrouble } from './log-dirs';
import {
  epochKnownBy,
  isDown,
  isUnusable,
  roleOf,
  seconds,
  type Broker,
  type Role,
  type View,
} from './replicas';
import { shortenValue } from './shorten-value';
import { droppedBox, truncatedIn } from './truncation';
import type { Tweened } from './tween';
import { withZone } from './zones';

/** A record, in a log or in flight. */
export interface Cell {
  readonly box: Box;
  readonly text: string;
  readonly fontSize: number;
  /** The epoch whose colour it has; null for a record that no leader has appended yet. */
  readonly epoch: LeaderEpoch | null;
  /** Its epoch, usually only at the first cell of each, or its sequence number. */
  readonly corner: string | null;
}

interface LogCell extends Cell, Tweened<Cell> {
  readonly key: string;
  /** 1 below its replica's high watermark, and 0 above. */
  readonly solid: number;
  readonly offset: Offset;
  /** Removed in this frame. */
  readonly truncated: boolean;
  /** Below the log start offset. */
  readonly deleted: boolean;
  readonly description: string;
}

export type Icon = 'crown' | 'hollow-crown' | 'cross' | 'pause' | 'disk';

export interface LaneMark {
  readonly brokerId: BrokerId;
  readonly box: Box;
  readonly role: Role;
  readonly inIsr: boolean;
  readonly down: boolean;
  /** The outline around the records that are not flushed to disk. */
  readonly unflushed: Box | null;
  readonly badge: Point | null;
  readonly icon: (Point & Tweened & { readonly name: Icon }) | null;
  readonly head: readonly Text[];
  readonly cells: readonly LogCell[];
  /** The empty slot at the log end. */
  readonly slot: Box | null;
  /** Says where a log ends that ends outside the window. */
  readonly elsewhere: Text | null;
  readonly details: readonly Text[];
  readonly description: string;
}

/** A smaller cell has no corner to spare; its tooltip still names the epoch. */
const CORNER_CELL = 32;

const ROLE_TONES: Partial<Record<Role, Tone>> = {
  leader: 'accent',
  elected: 'accent',
  deposed: 'warn',
  offline: 'bad',
  crashed: 'bad',
};
const ROLE_ICONS: Partial<Record<Role, Icon>> = {
  deposed: 'hollow-crown',
  crashed: 'cross',
};

interface LaneContext {
  readonly frame: FrameData;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly lane: Lane;
  readonly broker: Broker;
  readonly emphasis: Emphasis;
}

export function laneMark(given: LaneContext): LaneMark {
  const { frame, layout, columns, lane, broker, emphasis } = given;
  const { view } = frame;
  const { brokerId, log } = broker;
  const cells = cellsOf(given);
  const hasReplica = view.partition.replicas.includes(brokerId);
  const hasSlot =
    isInWindow(columns, log.endOffset) &&
    !cells.some(({ truncated, box }) => truncated && box.y === lane.cellY) &&
    !isUnusable(broker) &&
    hasReplica;
  const leads = view.partition.leader === brokerId;
  const details = [
    ...(leads ? capturedLines(frame) : []),
    ...brokerDetails(view, broker, emphasis.internals),
  ];
  return {
    brokerId,
    box: lane.box,
    role: roleOf(view, broker),
    inIsr: view.open && view.partition.isr.includes(brokerId),
    down: isUnusable(broker),
    ...headOf(given),
    cells,
    unflushed:
      isAbout(emphasis, 'disk') && emphasis.brokers.includes(brokerId) && !isDown(broker)
        ? unflushedBox(cells, broker)
        : null,
    slot: hasSlot ? cellBox(columns, lane, log.endOffset) : null,
    elsewhere: hasReplica || broker.log.endOffset > 0 ? elsewhereText(given, cells) : null,
    details:
      lane.details === null || (layout.hasConditions && !leads) ? [] : flow(details, lane.details),
    description: describeBroker(view, broker, details),
  };
}

function cellsOf({
  frame,
  layout,
  columns,
  lane,
  broker,
  emphasis,
}: LaneContext): readonly LogCell[] {
  const slotOf = ({ offset }: LogRecord): Box => cellBox(columns, lane, offset);
  const kept = broker.log.records.map((record) => ({
    record,
    box: slotOf(record),
    truncated: false,
  }));
  const hasRoom = lane.progress === null;
  const removed = truncatedIn(frame, broker).flatMap((record) => {
    const dropped = hasRoom ? droppedBox(slotOf(record), lane, layout) : null;
    if (dropped === null && record.offset < broker.log.endOffset) return [];
    return { record, box: dropped ?? slotOf(record), truncated: true };
  });
  const shown: typeof kept = [...kept, ...removed].filter(({ record }) =>
    isInWindow(columns, record.offset),
  );
  const showsSequences = emphasis.isComplete
    ? isAbout(emphasis, 'sequenceNumbers')
    : emphasis.added.includes('sequenceNumbers');
  const showsEpochs = emphasis.coloursEpochs;
  const comparesLogs = emphasis.lessonTopics.includes('truncation');
  return shown.map(({ record, box, truncated }, index): LogCell => {
    const { offset, value, leaderEpoch } = record;
    const deleted = offset < (broker.logStartOffset ?? 0);
    const sequence = showsSequences && 'producer' in record ? record.producer.sequence : null;
    const startsEpoch = shown[index - 1]?.record.leaderEpoch !== leaderEpoch;
    const hasEpoch = showsEpochs && (startsEpoch || comparesLogs);
    const epoch = hasEpoch ? epochLook(leaderEpoch).label : null;
    const corner = sequence === null ? epoch : sequenceText(sequence, box);
    return {
      offset,
      box,
      ...cellText(value, { box, others: () => valuesIn(frame.view) }),
      key: `${offset} ${leaderEpoch}${truncated && offset < broker.log.endOffset ? ' replaced' : ''}`,
      solid: Number(offset < broker.highWatermark || emphasis.withheld.includes('uncommitted')),
      enters: truncated ? {} : { box: grow(box, -box.height / 4), fontSize: 14 },
      epoch: emphasis.coloursEpochs ? leaderEpoch : 0,
      corner: deleted || truncated || box.height < CORNER_CELL ? null : corner,
      truncated,
      deleted,
      description: describeRecord(record, broker, truncated),
    };
  });
}

function sequenceText(sequence: number, { width }: Box): string | null {
  return (
    [t().sequence(sequence), `#${sequence}`].find((text) => widthOf({ text }) <= width - 7) ?? null
  );
}

function unflushedBox(cells: readonly LogCell[], { flushedOffset = 0 }: Broker): Box | null {
  const unflushed = cells.filter(({ offset, truncated }) => offset >= flushedOffset && !truncated);
  const [first, last] = [unflushed[0]?.box, unflushed.at(-1)?.box];
  return first && last ? grow({ ...first, width: rightOf(last) - first.x }, 4) : null;
}

/** A broker whose records have all scrolled out of view says so. */
function elsewhereText(
  { broker: { log }, columns, lane, layout }: LaneContext,
  cells: readonly LogCell[],
): Text | null {
  if (log.endOffset > columns.first || cells.length > 0 || columns.first === 0) return null;
  // The empty slot can still be in view.
  const indent = log.endOffset === columns.first ? columns.pitch : 0;
  const words = t().logEndsEarlier(log.endOffset);
  const text =
    indent + widthOf({ text: words }) + columns.pitch < layout.log.width
      ? words
      : `← ${log.endOffset}`;
  return { text, tone: 'ink2', x: columns.x + indent + 4, y: lane.cellY + columns.cellHeight / 2 };
}

function valuesIn({ brokers }: View): readonly string[] {
  return brokers.flatMap(({ log }) => log.records.map(({ value }) => value ?? 'null'));
}

/** A value in the largest type that fits its cell, shortened if even the smallest does not. */
export function cellText(
  value: RecordValue,
  { box, others = () => [] }: { box: Box; others?: () => readonly string[] },
): Pick<Cell, 'text' | 'fontSize'> {
  const text = value ?? 'null';
  const room = box.width - 4;
  const largest = Math.min(box.height * 0.48, (room - 6) / widthOf({ text, mono: true, size: 1 }));
  const fontSize = Math.max(14, Math.floor(largest));
  return { text: shortenValue(text, { room, font: { size: 14, mono: true } }, others), fontSize };
}

function describeRecord(record: LogRecord, broker: Broker, truncated: boolean): string {
  const { value, offset, leaderEpoch } = record;
  const below = offset < broker.highWatermark ? d().belowHighWatermark : d().aboveHighWatermark;
  const kept = offset < (broker.logStartOffset ?? 0) ? d().deleted : below;
  const state = truncated ? d().justTruncated : kept;
  return d().record(value ?? 'null', offset, broker.brokerId, leaderEpoch, state);
}

function headOf({
  frame,
  broker,
  lane,
  layout,
  emphasis,
}: LaneContext): Pick<LaneMark, 'badge' | 'icon' | 'head'> {
  const { view } = frame;
  const role = roleOf(view, broker);
  const placed = laneHead(lane, layout, {
    status:
      processStatus(
        frame,
        broker,
        role !== 'deposed' && !emphasis.withheld.includes('heartbeats'),
      ) ?? replicaStatus(view, broker),
    epoch: null,
    icon: broker.state === 'paused' ? 'pause' : ROLE_ICONS[role],
    zones: view.zones,
  });
  const epoch = emphasis.coloursEpochs && !isUnusable(broker) ? epochKnownBy(view, broker) : null;
  if (epoch === null) return placed;
  const { head } = placed;
  if (!layout.hasEpochColumn)
    return {
      ...placed,
      head: [...head, epochText(epoch, { x: layout.log.x - 18, y: head[0]?.y ?? 0 })],
    };
  const place = { x: rightOf(lane.box) - 29, y: lane.cellY + layout.cellSize / 2 - 6 };
  const word: Text = {
    key: 'epoch-word',
    text: t().epochWord,
    tone: 'ink2',
    anchor: 'middle',
    ...place,
    y: place.y + 27,
  };
  return { ...placed, head: [...head, epochText(epoch, place, 21), word] };
}

/** Places a broker's name, status, epoch and icon at the left end of its lane. */
export function laneHead(
  lane: Lane,
  layout: StageLayout,
  {
    status,
    epoch,
    icon,
    zones = [],
  }: {
    status: Line;
    epoch: Line | null;
    icon: Icon | undefined;
    zones?: View['zones'];
  },
): Pick<LaneMark, 'badge' | 'icon' | 'head'> {
  const hasBadge = layout.head === 'badge';
  const x = lane.box.x + (hasBadge ? 66 : 15);
  const y = lane.cellY + layout.cellSize / 2;
  const name: Line = { text: t().broker(lane.brokerId), bold: true, size: hasBadge ? 17 : 15 };
  const maxLines = layout.head === 'two-lines' ? 2 : 3;
  const lines = withZone(
    epoch === null || maxLines === 2 ? [name, status] : [name, status, epoch],
    {
      zones,
      brokerId: lane.brokerId,
      room: layout.log.x - 10 - x,
      maxLines,
    },
  );
  const spacing = hasBadge ? 20 : 16;
  const head = lines.flatMap((phrases, index) =>
    phrases.map(({ indent = 0, ...phrase }): Text => ({
      ...phrase,
      x: x + indent,
      y: y + (index - (lines.length - 1) / 2) * spacing,
    })),
  );
  const badge = hasBadge ? { x: lane.box.x + 36, y: y + 6 } : null;
  const afterName = { x: x + widthOf(name) + 10, y: head[0]?.y ?? y };
  if (epoch !== null && layout.head === 'two-lines')
    head.push({ ...epoch, x: afterName.x + (icon === undefined ? -5 : 13), y: afterName.y });
  const iconAt =
    icon?.endsWith('crown') === true
      ? crownPlace(lane, layout)
      : icon === 'cross'
        ? (badge ?? afterName)
        : afterName;
  return { badge, head, icon: icon === undefined ? null : { name: icon, ...iconAt } };
}

/** What is wrong with a broker as a whole, whatever its role; null if nothing is. */
export function processStatus(
  { view, pausedAtMs }: FrameData,
  broker: Broker,
  namesFencing = true,
): Line | null {
  if (broker.state === 'paused') {
    const pausedMs = view.nowMs - (pausedAtMs[broker.brokerId] ?? view.nowMs);
    return {
      text: pausedMs < 100 ? t().paused : t().pausedFor(seconds(pausedMs)),
      tone: 'warn',
      bold: true,
    };
  }
  if (hasHalted(broker)) return { text: logDirs().halted, tone: 'bad', bold: true };
  const role = roleOf(view, broker);
  const registered = view.controller?.brokers.find(({ brokerId }) => brokerId === broker.brokerId);
  if (!isDown(broker) && role !== 'starting') {
    if (registered?.shuttingDown === true) return { text: t().shuttingDown, tone: 'warn' };
    if (registered?.fenced === true && namesFencing) return { text: t().fenced, tone: 'warn' };
  }
  return isDown(broker) || role === 'starting' ? roleLine(role) : null;
}

/** Its role, unless its fetcher or its disk has a fault that has not taken it offline. The crown still marks a leader. */
function replicaStatus(view: View, broker: Broker): Line {
  const role = roleOf(view, broker);
  const trouble = role === 'offline' ? null : replicaTrouble(broker);
  const text = trouble?.wordings.at(-1);
  if (trouble !== null && text !== undefined) return { text, tone: trouble.tone, bold: true };
  return broker.isDroppedByFetcher === true
    ? { text: logDirs().fetcherFailed, tone: 'bad', bold: true }
    : roleLine(role);
}

function roleLine(role: Role): Line {
  const tone = ROLE_TONES[role];
  return { text: t()[role], tone: tone ?? 'ink2', bold: tone !== undefined };
}

/** The offsets above the columns. */
export function ruler(columns: Columns, layout: StageLayout): readonly Text[] {
  const [lane] = layout.lanes;
  if (lane === undefined) return [];
  const common = { y: layout.rulerY, tone: 'ink2' } as const;
  return range(columns.first, Math.min(columns.end, columns.total)).map((offset) => ({
    ...common,
    key: `${offset}`,
    text: `${offset}`,
    x: centerOf(cellBox(columns, lane, offset)).x,
    anchor: 'middle',
    mono: true,
  }));
}
