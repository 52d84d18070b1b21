import { range } from 'd3';
import { thingOf } from '#core/control';
import type { BrokerId, LeaderEpoch, Offset } from '#core/ids';
import type { LogRecord, RecordValue } from '#core/log';
import type { FrameView } from '#core/view';
import type { FrameData } from '#worker/protocol/index';
import { bottomOf, clamp, grow, rightOf, type Box, type Point } from '../../../ui/layout/geometry';
import d from '#texts/descriptions';
import logDirs from '#texts/log-dirs';
import t from '#texts/stage';
import { cellBox, hasBoundary, isInWindow, type Columns } from './columns';
import { capturedLines } from './conditions';
import { CONTROL, widthTakenBy, type ControlPlace } from './controls';
import { describeBroker } from './describe';
import { brokerDetails } from './details';
import { isAbout, type Emphasis } from './emphasis';
import { crownOn, headIn, processStatus, roleStatus, type Head, type Status } from './head';
import { centerOf, epochText, flow, widthOf, type Line, type Text } from './labels';
import type { StageLayout, Lane } from './regions';
import { replicaTrouble } from './log-dirs';
import { epochKnownBy, isDown, isUnusable, roleOf, type Broker, type Role } from './replicas';
import { detailsBox } from './rows';
import { shortenValue } from './shorten-value';
import { droppedBox, truncatedIn } from './truncation';
import type { Tweened } from './tween';

/** The drawing of one record, in a log or in a message. */
export interface Cell {
  readonly box: Box;
  readonly text: string;
  readonly fontSize: number;
  /** The leader epoch that gives the record its colour; null for a record that no leader has appended yet. */
  readonly epoch: LeaderEpoch | null;
  /** The label in the record's corner: its sequence number, or its leader epoch, usually only on the epoch's first record. */
  readonly corner: Line | null;
}

interface LogCell extends Cell, Tweened<Cell> {
  readonly key: string;
  /** 1 for a record below its replica's high watermark, which is drawn solid, and 0 for a hatched one. */
  readonly solid: number;
  readonly offset: Offset;
  /** Whether the record has just been truncated from the log. */
  readonly truncated: boolean;
  /** Whether the record is below the log start offset. */
  readonly deleted: boolean;
  readonly description: string;
}

export type Icon = 'crown' | 'hollow-crown' | 'cross' | 'pause' | 'disk';

interface Edge extends Point, Tweened {
  readonly key: 'before' | 'after';
  readonly highWatermark: Offset | null;
}

export interface LaneMark {
  readonly brokerId: BrokerId;
  readonly box: Box;
  readonly role: Role;
  readonly inIsr: boolean;
  readonly down: boolean;
  /** The outline around the records that are not flushed to disk. */
  readonly unflushed: Box | null;
  readonly head: Head;
  /** The hollow crown of a deposed leader, which still believes that it leads. */
  readonly crown: (Point & Tweened & { readonly name: Icon; readonly size: number }) | null;
  /** The texts that show the leader epoch that this broker knows. */
  readonly epoch: readonly Text[];
  readonly cells: readonly LogCell[];
  /** The empty slot at the log end. */
  readonly slot: Box | null;
  /** A text with the log end offset, for a log whose records are all before the visible offsets. */
  readonly elsewhere: Text | null;
  /** The signs that the log continues before or after the visible offsets, with the high watermark if it lies there. */
  readonly edges: readonly Edge[];
  readonly details: readonly Text[];
  readonly description: string;
}

/** The least height of a record that shows a label in its corner. A smaller record names its epoch only in the tooltip. */
const CORNER_CELL = 38;
/** The width between a row's head and its log, for the sign that the log has earlier records. */
const EDGE_WIDTH = 11;
/** The least space in which a row's leader epoch gets a larger hexagon, with the word "epoch" under it. */
const ROOMY_EPOCH = { width: 43, height: 60 };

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
    epoch: epochOf(given),
    edges: hasReplica || log.endOffset > 0 ? edgesOf(given) : [],
    cells,
    unflushed:
      isAbout(emphasis, 'disk') && emphasis.brokers.includes(brokerId) && !isDown(broker)
        ? unflushedBox(cells, broker)
        : null,
    slot: hasSlot ? cellBox(columns, lane, log.endOffset) : null,
    elsewhere: hasReplica || broker.log.endOffset > 0 ? elsewhereText(given, cells) : null,
    // The key includes the position, so a phrase that another displaces fades instead of flying across the row.
    details: (layout.hasConditions && !leads ? [] : flow(details, detailsBox(lane), false)).map(
      (text, place) => ({ ...text, key: `${place} ${Math.round(text.x / 40)}` }),
    ),
    description: describeBroker(view, broker, details),
  };
}

function cellsOf({ frame, columns, lane, broker, emphasis }: LaneContext): readonly LogCell[] {
  const slotOf = ({ offset }: LogRecord): Box => cellBox(columns, lane, offset);
  const kept = broker.log.records.map((record) => ({
    record,
    box: slotOf(record),
    truncated: false,
  }));
  const removed = truncatedIn(frame, broker).flatMap((record) => {
    const dropped = droppedBox(slotOf(record), lane);
    if (dropped === null && record.offset < broker.log.endOffset) return [];
    return { record, box: dropped ?? slotOf(record), truncated: true };
  });
  const shown: typeof kept = [...kept, ...removed].filter(({ record }) =>
    isInWindow(columns, record.offset),
  );
  const showsSequences = emphasis.isComplete
    ? isAbout(emphasis, 'sequenceNumbers')
    : emphasis.added.includes('sequenceNumbers');
  // In free play, records show their leader epoch only once the visible records have two different epochs.
  const epochs = frame.view.brokers.flatMap(({ log }) =>
    log.records.flatMap(({ offset, leaderEpoch }) =>
      isInWindow(columns, offset) ? leaderEpoch : [],
    ),
  );
  const showsEpochs =
    emphasis.coloursEpochs &&
    (emphasis.use !== 'free play' || emphasis.isComplete || new Set(epochs).size > 1);
  const comparesLogs = emphasis.lessonHighlights.includes('truncation');
  return shown.map(({ record, box, truncated }, index): LogCell => {
    const { offset, value, leaderEpoch } = record;
    const deleted = offset < (broker.logStartOffset ?? 0);
    const sequence = showsSequences && 'producer' in record ? record.producer.sequence : null;
    const startsEpoch = shown[index - 1]?.record.leaderEpoch !== leaderEpoch;
    const hasEpoch = showsEpochs && (startsEpoch || comparesLogs);
    const epoch = hasEpoch ? ({ text: `${leaderEpoch}`, shape: 'epoch' } as const) : null;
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

function sequenceText(sequence: number, { width }: Box): Line | null {
  const wordings = [t().sequence(sequence), `#${sequence}`].map((text) => ({ text }));
  return wordings.find((line) => widthOf(line) <= width - 7) ?? null;
}

function edgesOf({ broker, columns, lane, emphasis }: LaneContext): readonly Edge[] {
  const { first, end, hasEdge } = columns;
  const { log, highWatermark } = broker;
  const isOutside =
    !hasBoundary(columns, highWatermark) &&
    !isUnusable(broker) &&
    !emphasis.withheld.includes('highWatermark');
  const edge = (key: Edge['key'], offset: Offset, has: boolean): Edge => ({
    key,
    x: hasEdge[key] ? centerOf(cellBox(columns, lane, offset)).x : columns.x - EDGE_WIDTH + 3,
    y: lane.middleY,
    highWatermark: isOutside && has && hasEdge[key] && log.endOffset > first ? highWatermark : null,
  });
  return [
    ...(first > 0 && log.endOffset > 0 ? [edge('before', first - 1, highWatermark < first)] : []),
    ...(log.endOffset > end ? [edge('after', end, highWatermark > end)] : []),
  ];
}

function unflushedBox(cells: readonly LogCell[], { flushedOffset = 0 }: Broker): Box | null {
  const unflushed = cells.filter(({ offset, truncated }) => offset >= flushedOffset && !truncated);
  const [first, last] = [unflushed[0]?.box, unflushed.at(-1)?.box];
  return first && last ? grow({ ...first, width: rightOf(last) - first.x }, 4) : null;
}

/** The text that says where a log ends, if all of its records have scrolled out of view; otherwise null. */
function elsewhereText(
  { broker: { log }, columns, lane }: LaneContext,
  cells: readonly LogCell[],
): Text | null {
  if (log.endOffset > columns.first || cells.length > 0 || columns.first === 0) return null;
  // The empty slot at the log end can still be visible, and the text then starts after it.
  const indent = log.endOffset === columns.first ? columns.pitch : 0;
  const words = t().logEndsEarlier(log.endOffset);
  const room = (columns.end - columns.first) * columns.pitch - indent - 8;
  const text = [words, t().logEndsEarlierShort(log.endOffset)].find(
    (each) => widthOf({ text: each }) <= room,
  );
  if (text === undefined) return null;
  return { text, tone: 'ink2', x: columns.x + indent + 4, y: lane.middleY };
}

function valuesIn({ brokers }: FrameView): readonly string[] {
  return brokers.flatMap(({ log }) => log.records.map(({ value }) => value ?? 'null'));
}

/** A record's value in the largest font size that fits its cell. The value is shortened if even the smallest size does not fit. */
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

/** The box for a row's head, which has the broker's badge, name and status. */
export function headBox(
  { box, middleY, progress }: Lane,
  { log, rows, rowControls }: StageLayout,
): Box {
  const height = 2 * Math.min(middleY - box.y, (progress?.y ?? Infinity) + 2 - middleY);
  const width = log.x - box.x - EDGE_WIDTH - widthTakenBy(rowControls);
  const top = middleY - height / 2;
  if (rowControls?.isBelow !== true) return { x: box.x, y: top, width, height };
  // The name and the controls are centred together, under the crown.
  const own = clamp(rows.logHeight - rowControls.height - CONTROL.gap, CONTROL.head);
  return {
    x: box.x,
    y: middleY - (own + rowControls.height) / 2 + CONTROL.gap / 2,
    width,
    height: own,
  };
}

export function rowControlPlace(lane: Lane, layout: StageLayout): ControlPlace {
  const { rowControls } = layout;
  const key = thingOf(lane.brokerId);
  if (rowControls === null) return { key, box: lane.box, isFree: false };
  const { width, height, isBelow } = rowControls;
  const head = headBox(lane, layout);
  const corner = isBelow
    ? { x: rightOf(head) - width - CONTROL.gap, y: bottomOf(head) - CONTROL.gap / 2 }
    : { x: rightOf(head), y: lane.middleY - height / 2 };
  return { key, box: { ...corner, width, height }, isFree: true };
}

function headOf(given: LaneContext): Pick<LaneMark, 'head' | 'crown'> {
  const { frame, broker, lane, layout, emphasis } = given;
  const { view } = frame;
  const isDeposed = roleOf(view, broker) === 'deposed';
  const namesFencing = !isDeposed && !emphasis.withheld.includes('heartbeats');
  const head = headIn(headBox(lane, layout), {
    ...broker,
    size: layout.head,
    statuses: [processStatus(frame, broker, namesFencing) ?? replicaStatus(view, broker)],
    zones: view.zones,
  });
  return { head, crown: isDeposed ? { name: 'hollow-crown', ...crownOn(head.badge) } : null };
}

function epochOf({ frame, broker, lane, layout, emphasis }: LaneContext): readonly Text[] {
  const epoch = epochKnownBy(frame.view, broker);
  if (epoch === null || !emphasis.coloursEpochs || isUnusable(broker)) return [];
  const width = rightOf(lane.box) - layout.epochX;
  const place = { x: layout.epochX + (width - layout.isrPadding) / 2 + 1, y: lane.middleY };
  if (width < ROOMY_EPOCH.width || layout.rows.logHeight < ROOMY_EPOCH.height)
    return [epochText(epoch, place)];
  return [
    epochText(epoch, { ...place, y: place.y - 8 }, 19),
    { key: 'word', text: t().epochWord, tone: 'ink2', anchor: 'middle', ...place, y: place.y + 17 },
  ];
}

/** The status under a broker's name: its role, or a fault of its fetcher or disk while the replica is still online. */
function replicaStatus(view: FrameView, broker: Broker): Status {
  const role = roleOf(view, broker);
  const trouble = role === 'offline' ? null : replicaTrouble(broker);
  const text = trouble?.wordings.at(-1);
  if (trouble !== null && text !== undefined) return { text, tone: trouble.tone, bold: true };
  return broker.isDroppedByFetcher === true
    ? { text: logDirs().fetcherFailed, tone: 'bad', bold: true }
    : roleStatus(role);
}

/** The offset numbers above the logs' columns. */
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
