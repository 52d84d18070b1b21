/** A replica as a small log with its role. The replicas of a partition show the same offsets, so a lag is a gap. */
import type { BrokerId } from '#core/ids';
import { isOutpaced } from '#core/throttle-view';
import { brokerOf, type FrameView } from '#core/view';
import type { PartitionSummary, ReplicaSummary } from '#worker/protocol/index';
import {
  bottomOf,
  clamp,
  middleOf,
  rightOf,
  type Box,
  type Point,
} from '../../../ui/layout/geometry';
import { centerOf, widthOf, type Line, type Text, type Tone } from '../../stage/layout/labels';
import { cellText, type Cell } from '../../stage/layout/lanes';
import { slowIoWordings, troubleIn, troublesOf } from '../../stage/layout/log-dirs';
import { isDown, type Broker } from '../../stage/layout/replicas';
import applications from '#texts/applications';
import logDirs from '#texts/log-dirs';
import throttleWords from '#texts/throttle';
import t from '#texts/cluster';
import { describeReplica, roleWordings } from './describe';
import { replicaBox, rowOf, type Grid } from './grid';

export interface ReplicaMark extends Pick<ReplicaSummary, 'brokerId' | 'role'> {
  readonly box: Box;
  /** Its broker has crashed or stopped. */
  readonly down: boolean;
  /** What is wrong with its disk; null if nothing is. */
  readonly trouble: Tone | null;
  /** Where the crown is while it leads. */
  readonly seat: Box;
  /** The empty place after its last record; null if that is out of view. */
  readonly slot: Box | null;
  /** Where the sign of its role is; null if the word alone says it. */
  readonly sign: Point | null;
  /** The disk that bears the number of its log directory; null unless that matters and words have no room. */
  readonly disk: Point | null;
  readonly texts: readonly Text[];
  readonly cells: readonly (Cell & { readonly solid: boolean })[];
  /** A replica without cells is hatched as a whole while it has uncommitted records. */
  readonly hatched: boolean;
  /** Where its next record lands, and where its newest one is. */
  readonly next: Point;
  readonly newest: Point;
  readonly description: string;
}

/** As many as the worker sends. */
const CELLS_MAX = 6;
const CELL_GAP = 3;
/** Outside a lesson, records are sized so that this many fit. */
const CELLS_WANTED = 4;
const DISK_WIDTH = 21;
const ROLE_WIDTH = 58;
const ROLE_TONES: Partial<Record<ReplicaSummary['role'], Tone>> = {
  leader: 'accent',
  deposed: 'warn',
  offline: 'bad',
};

/** The room for a replica's records. */
function logBox({ look, replica: { lane } }: Grid, box: Box): Box {
  const inset = lane >= 40 ? 10 : lane > 20 ? 6 : 3;
  const across = { x: box.x + inset, width: box.width - inset - Math.max(inset, lane) };
  if (look !== 'log') return { ...across, y: box.y + 4, height: box.height - 8 };
  const padding = box.height >= 64 ? 8 : 4;
  const height = clamp(box.height - 30 - padding, {
    min: 23,
    max: lane >= 40 ? 48 : lane > 20 ? 38 : 28,
  });
  return { ...across, y: bottomOf(box) - padding - height, height };
}

/** The crown is drawn in the lane, or else in the place of the role's word. */
function seatOf({ look, replica: { lane } }: Grid, box: Box, log: Box): Box {
  const side = clamp(Math.min(lane - 6, look === 'log' ? log.y - box.y - 2 : 24), {
    min: 16,
    max: 30,
  });
  const x = lane === 0 ? centerOf(box).x : rightOf(box) - lane / 2 - 1;
  const y = look === 'log' ? (box.y + log.y) / 2 + 1 : middleOf(box);
  return { x: x - side / 2, y: y - side / 2, width: side, height: side };
}

function roleOf(
  { role }: ReplicaSummary,
  { look, replica }: Grid,
  given: { seat: Box; log: Box; wordings: readonly Line[]; room: number },
): Pick<ReplicaMark, 'sign' | 'texts'> {
  const { seat, log, wordings, room } = given;
  const sizes = log.height >= 34 ? [17, 15, 14] : [14];
  const line = (look === 'log' && replica.lane > 0 ? wordings : [])
    .flatMap((each) => sizes.map((size): Line => ({ ...each, size })))
    .find((each) => widthOf(each) <= room + 1);
  const isObvious = role === 'leader' || (role === 'follower' && look !== 'mark');
  const hasSign = role === 'deposed' || (!isObvious && line === undefined);
  return {
    sign: hasSign ? centerOf(seat) : null,
    texts: line === undefined ? [] : [{ ...line, x: log.x, y: middleOf(seat) }],
  };
}

interface ColumnContext {
  readonly grid: Grid;
  readonly column: Box;
  readonly view: FrameView;
  readonly showsUncommitted: boolean;
  readonly showsPreferred: boolean;
  readonly coloursEpochs: boolean;
  /** The most records that a log will have, if that is known. */
  readonly longestLog: number | undefined;
  /** Otherwise only a broker with a disk fault shows them. */
  readonly showsLogDirs: boolean;
  /** The followers that consumers read this partition from. */
  readonly readReplicas: readonly BrokerId[];
}

/** What a replica says of itself, in ever shorter words. What it is busy with comes before its role. */
function wordingsOf(
  replica: ReplicaSummary,
  { replicas, throttle }: PartitionSummary,
  { broker, isRead, isPreferred }: { broker: Broker; isRead: boolean; isPreferred: boolean },
): readonly Line[] {
  const { brokerId, role, endOffset, slowIo, logDir } = replica;
  const lines = (tone: Tone, texts: readonly string[]): Line[] =>
    texts.map((text) => ({ text, tone, bold: tone !== 'ink2' }));
  if (role === 'outOfSync' && throttle?.catchingUp.includes(brokerId) === true) {
    const percent = Math.floor(
      (100 * endOffset) / Math.max(1, ...replicas.map((one) => one.endOffset)),
    );
    const progress = [throttleWords().copying(percent), `${percent}%`];
    return isOutpaced(throttle)
      ? lines('warn', [throttleWords().outpacedShort, ...progress])
      : lines('accent', progress);
  }
  return [
    ...(isRead && role !== 'offline'
      ? lines('accent', [t().readByConsumer, applications().readHere])
      : []),
    ...(slowIo === undefined ? [] : lines('warn', slowIoWordings(broker, { ...slowIo, logDir }))),
    ...lines(ROLE_TONES[role] ?? 'ink2', roleWordings(role, isPreferred)),
  ];
}

/** Names the log directory of a replica: in words if its role keeps its room, or else as a number on a disk. */
function diskTag(
  { logDir }: ReplicaSummary,
  broker: Broker,
  { box, log }: { box: Box; log: Box },
): { text: Text; icon: Point | null; width: number } | null {
  if (logDir === undefined || log.width < 2 * DISK_WIDTH) return null;
  const tone = troubleIn(broker, logDir)?.tone;
  const y = (box.y + log.y) / 2 + 1;
  const words = { text: logDirs().disk(logDir), tone: tone ?? 'ink2', bold: tone !== undefined };
  const width = widthOf(words) + 6;
  if (log.width - width >= ROLE_WIDTH)
    return { text: { ...words, x: rightOf(log), y, anchor: 'end' }, icon: null, width };
  const icon = { x: rightOf(log) - 8, y: y - 1 };
  const text = { ...words, text: `${logDir}`, x: icon.x, y: y + 1, anchor: 'middle' } as const;
  return { text, icon, width: DISK_WIDTH };
}

export function replicaMarks(
  partition: PartitionSummary,
  given: ColumnContext,
): readonly ReplicaMark[] {
  const { grid, column, view, showsUncommitted, showsLogDirs, readReplicas } = given;
  const { coloursEpochs, longestLog = CELLS_WANTED } = given;
  const { replicas } = partition;
  const values = replicas.flatMap(({ records }) => records.map(({ value }) => value ?? 'null'));
  const widest = Math.max(0, ...values.map((text) => widthOf({ text, mono: true }))) + 6;
  const end = Math.max(...replicas.map(({ endOffset }) => endOffset));
  const leader = replicas.find(({ role }) => role === 'leader');
  return replicas.flatMap((replica): ReplicaMark | [] => {
    const { brokerId, role, records, endOffset, highWatermark } = replica;
    const [row, broker] = [rowOf(grid, brokerId), brokerOf(view, brokerId)];
    if (row === undefined || broker === undefined) return [];
    const box = replicaBox(grid, column, row.box);
    const log = logBox(grid, box);
    const down = isDown(broker);
    const isPreferred = replica === replicas[0];
    // A follower hears of the high watermark late. What it shares with the leader is committed all the same.
    const committed = Math.max(
      highWatermark,
      role === 'follower' ? (leader?.highWatermark ?? 0) : 0,
    );
    const isSolid = (offset: number): boolean => !showsUncommitted || offset < committed;
    const wordings = wordingsOf(replica, partition, {
      broker,
      isPreferred: isPreferred && given.showsPreferred,
      isRead: readReplicas.includes(brokerId),
    }).map((line): Line => (down ? { ...line, tone: 'ink2', bold: false } : line));
    const seat = seatOf(grid, box, log);
    const matters =
      grid.look === 'log' &&
      grid.replica.lane > 0 &&
      (showsLogDirs || troublesOf(broker).length > 0);
    const tag = matters ? diskTag(replica, broker, { box, log }) : null;
    const room = log.width - (tag?.width ?? 0);
    const { sign, texts: words } = roleOf(replica, grid, { seat, log, wordings, room });
    const texts = tag === null ? words : [...words, tag.text];
    const common = {
      brokerId,
      role,
      box,
      down,
      trouble: troubleIn(broker, replica.logDir ?? 0)?.tone ?? null,
      seat,
      sign,
      disk: tag?.icon ?? null,
      description: describeReplica(replica, isPreferred),
    };
    if (grid.look === 'mark') {
      const hatched = !down && !isSolid(endOffset - 1);
      return {
        ...common,
        texts,
        cells: [],
        slot: null,
        hatched,
        next: centerOf(box),
        newest: centerOf(box),
      };
    }
    const wanted = Math.floor((log.width + CELL_GAP) / Math.max(2, longestLog)) - CELL_GAP;
    const smallest = log.width < 44 ? 16 : log.width < 80 ? 19 : 24;
    const least = Math.min(log.width, Math.max(widest, smallest, Math.min(log.height, wanted)));
    const count = Math.min(CELLS_MAX, Math.floor((log.width + CELL_GAP) / (least + CELL_GAP)));
    const pitch = Math.min((log.width + CELL_GAP) / count, Math.max(least, log.height) + CELL_GAP);
    const first = Math.max(0, end - count);
    const cellAt = (offset: number): Box => ({
      ...log,
      x: log.x + clamp(offset - first, { min: 0, max: count - 1 }) * pitch,
      width: pitch - CELL_GAP,
    });
    const cells = records
      .filter(({ offset }) => offset >= first)
      .map(({ offset, value, leaderEpoch }) => ({
        box: cellAt(offset),
        ...cellText(value, { box: cellAt(offset), others: () => values }),
        epoch: coloursEpochs ? leaderEpoch : 0,
        corner: null,
        solid: isSolid(offset),
      }));
    return {
      ...common,
      texts: first > 0 && endOffset <= first ? [...texts, ...behind(end - endOffset, log)] : texts,
      cells,
      slot:
        (first === 0 || endOffset > first) && endOffset < first + count ? cellAt(endOffset) : null,
      hatched: false,
      next: centerOf(cellAt(endOffset)),
      newest: centerOf(cellAt(endOffset - 1)),
    };
  });
}

/** A replica whose records have all scrolled out of view says how many it lacks. */
function behind(count: number, log: Box): readonly Text[] {
  const text = [t().behind(count), `-${count}`].find(
    (each) => widthOf({ text: each }) <= log.width,
  );
  return text === undefined ? [] : [{ text, tone: 'ink2', x: log.x + 1, y: middleOf(log) }];
}

export function replicaOn(
  replicas: readonly ReplicaMark[],
  brokerId: BrokerId | string,
): ReplicaMark | undefined {
  return replicas.find((replica) => replica.brokerId === brokerId);
}
