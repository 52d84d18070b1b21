import { range } from 'd3';
import type { BrokerId, LeaderEpoch, Offset } from '../../../../core/ids';
import type { LogRecord, RecordValue } from '../../../../core/log';
import type { FrameData } from '../../../../worker/protocol';
import { middleOf, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import { descriptions as d } from '../messages/descriptions';
import { stage as t } from '../messages/stage';
import { cellBox, isInWindow, type Columns } from './columns';
import { describeBroker } from './describe';
import { brokerDetails } from './details';
import { centerOf, flow, widthOf, type Line, type Text, type Tone } from './labels';
import type { Lane, StageLayout } from './layout';
import {
  epochKnownBy,
  isDown,
  roleOf,
  seconds,
  type Broker,
  type Role,
  type View,
} from './replicas';
import { shortenValue } from './shorten-value';
import { withZone } from './zones';

/** A record, in a log or in flight. */
export interface Cell {
  readonly box: Box;
  readonly text: string;
  readonly fontSize: number;
  /** Null for a record that no leader has appended yet. */
  readonly epoch: LeaderEpoch | null;
  /** Whether it shows its epoch's number. */
  readonly startsEpoch: boolean;
}

interface LogCell extends Cell {
  readonly offset: Offset;
  /** Removed in this frame. */
  readonly truncated: boolean;
  /** Below the log start offset. */
  readonly deleted: boolean;
  readonly description: string;
}

export type Icon = 'crown' | 'hollow-crown' | 'cross' | 'pause';

export interface LaneMark {
  readonly brokerId: BrokerId;
  readonly box: Box;
  readonly role: Role;
  readonly inIsr: boolean;
  readonly down: boolean;
  readonly badge: Point | null;
  readonly icon: (Point & { readonly name: Icon }) | null;
  readonly head: readonly Text[];
  readonly cells: readonly LogCell[];
  /** The empty slot at the log end. */
  readonly slot: Box | null;
  /** Says where a log ends that ends outside the window. */
  readonly elsewhere: Text | null;
  readonly details: readonly Text[];
  readonly description: string;
}

const ROLE_TONES: Partial<Record<Role, Tone>> = {
  leader: 'accent',
  elected: 'accent',
  deposed: 'warn',
  crashed: 'bad',
};
const ROLE_ICONS: Partial<Record<Role, Icon>> = {
  leader: 'crown',
  elected: 'hollow-crown',
  deposed: 'hollow-crown',
  crashed: 'cross',
};

export function laneMark(given: {
  readonly frame: FrameData;
  readonly layout: StageLayout;
  readonly columns: Columns;
  readonly lane: Lane;
  readonly broker: Broker;
}): LaneMark {
  const { frame, layout, columns, lane, broker } = given;
  const { view, event } = frame;
  const { brokerId, log } = broker;
  const removed = event.type === 'LogTruncated' && event.broker === brokerId ? event.removed : [];
  const records = [...log.records, ...removed].filter(({ offset }) => isInWindow(columns, offset));
  const cells = records.map((record, index): LogCell => {
    const { offset, value, leaderEpoch } = record;
    const box = cellBox(columns, lane, offset);
    const truncated = offset >= log.endOffset;
    return {
      offset,
      box,
      ...cellText(value, { box, others: () => valuesIn(view) }),
      epoch: leaderEpoch,
      startsEpoch: records[index - 1]?.leaderEpoch !== leaderEpoch,
      truncated,
      deleted: offset < (broker.logStartOffset ?? 0),
      description: describeRecord(record, broker, truncated),
    };
  });
  const hasSlot =
    isInWindow(columns, log.endOffset) &&
    removed.length === 0 &&
    !isDown(broker) &&
    view.partition.replicas.includes(brokerId);
  const details = brokerDetails(view, broker, layout.internals);
  return {
    brokerId,
    box: lane.box,
    role: roleOf(view, broker),
    inIsr: view.open && view.partition.isr.includes(brokerId),
    down: isDown(broker),
    ...headOf({ frame, broker, lane, layout }),
    cells,
    slot: hasSlot ? cellBox(columns, lane, log.endOffset) : null,
    elsewhere:
      log.endOffset < columns.first && cells.length === 0
        ? {
            text: t().logEndsEarlier(log.endOffset),
            tone: 'ink2',
            x: columns.x + 4,
            y: lane.cellY + columns.cellHeight / 2,
          }
        : null,
    details: lane.details === null ? [] : flow(details, lane.details),
    description: describeBroker(view, broker, details),
  };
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
  const largest = Math.min(box.height * 0.45, (room - 6) / widthOf({ text, mono: true, size: 1 }));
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

function headOf(given: {
  frame: FrameData;
  broker: Broker;
  lane: Lane;
  layout: StageLayout;
}): Pick<LaneMark, 'badge' | 'icon' | 'head'> {
  const { frame, broker, lane, layout } = given;
  const { view } = frame;
  return laneHead(lane, layout, {
    status: statusOf(frame, broker),
    epoch: epochLine(view, broker, layout),
    icon: broker.state === 'paused' ? 'pause' : ROLE_ICONS[roleOf(view, broker)],
    zones: view.zones,
  });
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
  }: { status: Line; epoch: Line | null; icon: Icon | undefined; zones?: View['zones'] },
): Pick<LaneMark, 'badge' | 'icon' | 'head'> {
  const hasBadge = layout.head === 'badge';
  const x = lane.box.x + (hasBadge ? 66 : 10);
  const y =
    layout.stacked && lane.details !== null ? lane.cellY + layout.cellSize / 2 : middleOf(lane.box);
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
  const badge = hasBadge ? { x: lane.box.x + 36, y: y + 2 } : null;
  const afterName = { x: x + widthOf(name) + 13, y: head[0]?.y ?? y };
  if (epoch !== null && layout.head === 'two-lines')
    head.push({ ...epoch, x: afterName.x + (icon === undefined ? -5 : 13), y: afterName.y });
  const iconAt = badge === null ? afterName : icon === 'cross' ? badge : { x: badge.x, y: y - 29 };
  return { badge, head, icon: icon === undefined ? null : { name: icon, ...iconAt } };
}

function statusOf({ view, pausedAtMs }: FrameData, broker: Broker): Line {
  if (broker.state === 'paused') {
    const pausedMs = view.nowMs - (pausedAtMs[broker.brokerId] ?? view.nowMs);
    return {
      text: pausedMs < 100 ? t().paused : t().pausedFor(seconds(pausedMs)),
      tone: 'warn',
      bold: true,
    };
  }
  const role = roleOf(view, broker);
  const registered = view.controller?.brokers.find(({ brokerId }) => brokerId === broker.brokerId);
  if (!isDown(broker) && role !== 'starting') {
    if (registered?.shuttingDown === true) return { text: t().shuttingDown, tone: 'warn' };
    if (registered?.fenced === true && role !== 'deposed')
      return { text: t().fenced, tone: 'warn' };
  }
  const tone = ROLE_TONES[role];
  return { text: t()[role], tone: tone ?? 'ink2', bold: tone !== undefined };
}

/** A follower's epoch matters only while it is out of date. */
function epochLine(view: View, broker: Broker, { internals }: StageLayout): Line | null {
  const epoch = epochKnownBy(view, broker);
  if (epoch === null || isDown(broker)) return null;
  const isCurrent = epoch === view.partition.leaderEpoch;
  const matters = !isCurrent || roleOf(view, broker) === 'leader';
  if (!matters && !internals.includes('metadataLog')) return null;
  return { text: t().epoch(epoch), tone: isCurrent ? 'ink2' : 'warn' };
}

/** The offsets above the columns. */
export function ruler(columns: Columns, layout: StageLayout): readonly Text[] {
  const [lane] = layout.lanes;
  if (lane === undefined) return [];
  const common = { y: layout.rulerY, tone: 'ink2' } as const;
  return range(columns.first, columns.end).map((offset) => ({
    ...common,
    text: `${offset}`,
    x: centerOf(cellBox(columns, lane, offset)).x,
    anchor: 'middle',
    mono: true,
  }));
}

/** The x at which a lane's free space begins. */
export function logRight({ cells, slot }: LaneMark, columns: Columns): number {
  const last = slot ?? cells.at(-1)?.box;
  return last === undefined ? columns.x : rightOf(last);
}
