/**
 * The height and the place of each broker's row in one state. Rows keep their order, and share the stage's height.
 *
 *          [High watermark]
 *   [ 1    a  b  _ ]     log
 *   [      ====  U ]     progress, if it leads or is fetched from
 *   [ -------U     ]     reader, if a consumer fetches from it
 *   [ 2    a  b  _ ]
 *   [            c ]     dropped, if it has just truncated records
 *                        apart, where the ISR ends
 *   [ 3    a  _    ]
 */
import { sum } from 'd3';
import { endsOf } from '#core/flight';
import type { BrokerId } from '#core/ids';
import { brokerOf } from '#core/view';
import { clamp, type Box } from '../../../ui/layout/geometry';
import { isComplete } from './emphasis';
import { LINE_HEIGHT } from './labels';
import type { Keyframe } from './keyframe';
import type { Lane, RowMeasures, StageLayout } from './regions';
import { roleOf } from './replicas';
import { GAP, ROW } from './sizes';
import { truncatedIn } from './truncation';

function leastGaps(count: number, labelled = GAP.labelled): number {
  return Math.min(2, count - 1) * labelled + Math.max(0, count - 3) * GAP.least;
}

export function leastRowsHeight(brokers: number, notesBelow: number): number {
  const count = Math.max(1, brokers);
  return count * (ROW.log.min + notesBelow) + ROW.progress.low + leastGaps(count);
}

/**
 * Divides `height` among `count` rows, of which `leaders` can have progress bars at once. `notes` is the height of the internals
 * under each log, or null if the notes are beside the log.
 */
export function rowMeasures(
  height: number,
  given: Record<'count' | 'leaders' | 'isrPadding', number> & { notes: number | null },
): RowMeasures {
  const { notes, isrPadding } = given;
  const count = Math.max(1, given.count);
  const leaders = Math.min(count, given.leaders);
  const share = height / count - (notes === null ? 0 : ROW.note.oneLine + notes);
  const usual = ROW.progress[share >= 120 ? 'high' : share >= 75 ? 'medium' : 'low'];
  const isLow = usual === ROW.progress.low;
  // The progress bars get enough height for their brokers' numbers, if that takes at most half of a row.
  const labelled = (count - 1) * ROW.bar + 4;
  const progress = labelled <= share * 0.5 ? Math.max(usual, labelled) : usual;
  const labelledGap = isLow ? GAP.labelled : GAP.labelled + isrPadding - 3;
  const gap = clamp(share / 6, { min: leaders === 0 ? labelledGap : GAP.least, max: GAP.most });
  const apart = isLow ? isrPadding : 1.8 * isrPadding;
  const gaps = Math.max(leastGaps(count, labelledGap), (count - 1) * gap) + 2 * apart;
  const row =
    (height - progress * Math.min(1, leaders) - usual * Math.max(0, leaders - 1) - gaps) / count;
  const { oneLine, twoLines } = ROW.note;
  const wanted = notes === null ? 0 : notes + (notes === 0 && row > 84 ? twoLines : oneLine);
  const notesBelow = Math.min(wanted, Math.max(oneLine, Math.floor(row - ROW.log.min)));
  const logHeight = Math.floor(clamp(row - notesBelow, ROW.log));
  return {
    logHeight,
    notesBelow,
    progress,
    reader: Math.max(24, progress - 14),
    gap,
    labelledGap,
    apart,
  };
}

interface Needs {
  readonly brokerId: BrokerId;
  readonly hasProgress?: boolean;
  /** The height for the error with which the broker rejects a client's request. */
  readonly verdict?: number;
  readonly hasDropped?: boolean;
  readonly hasReader?: boolean;
  readonly isMember?: boolean;
}

type Places = Pick<
  StageLayout,
  'cluster' | 'rows' | 'cellSize' | 'fetchesEnd' | 'epochX' | 'rowControls'
>;

function gapsOf({ rows }: Places, all: readonly Needs[]): readonly number[] {
  const firstMember = all.find(({ isMember }) => isMember);
  return all.map((each, index) => {
    if (index === 0) return 0;
    return each.hasProgress === true || each === firstMember ? rows.labelledGap : GAP.least;
  });
}

/** The height that is left when every row and gap has the least that it needs. */
function spareOf(places: Places, all: readonly Needs[]): number {
  const { logHeight, notesBelow, progress, reader } = places.rows;
  const heights = all.map(
    ({ hasProgress = false, hasDropped = false, hasReader = false, verdict = 0 }) =>
      logHeight +
      verdict +
      notesBelow +
      (hasProgress ? progress : 0) +
      reader * (Number(hasDropped) + Number(hasReader)),
  );
  return places.cluster.height - sum(heights) - sum(gapsOf(places, all));
}

export function placeRows(places: Places, all: readonly Needs[]): readonly Lane[] {
  const { cluster, rows, cellSize, fetchesEnd, epochX } = places;
  let spare = Math.max(0, spareOf(places, all));
  const spend = (wanted: number): number => {
    const spent = Math.min(spare, wanted);
    spare -= spent;
    return spent;
  };
  // This height is always reserved, so that the other rows need not move when one row leaves the ISR and moves apart.
  const apart = spend(2 * rows.apart);
  const least = gapsOf(places, all);
  const wanted = least.map((gap, index) => (index === 0 ? 0 : Math.max(0, rows.gap - gap)));
  const share = spend(sum(wanted)) / Math.max(1, sum(wanted));
  const growth = spend(ROW.growth * all.length) / all.length;
  const ends = all.map(
    ({ isMember = false }, index) => isMember !== (all[index - 1]?.isMember ?? false),
  );
  const step = Math.min(rows.apart, apart / Math.max(1, sum(ends, Number)));

  let bottom = cluster.y + spare / 2;
  return all.map((needs, index): Lane => {
    const { brokerId, hasProgress = false, hasDropped = false, hasReader = false } = needs;
    const gap = (least[index] ?? 0) + (wanted[index] ?? 0) * share + (ends[index] ? step : 0);
    const y = bottom + gap;
    bottom = y;
    const next = (height: number): Box => {
      bottom += height;
      return { x: cluster.x, width: cluster.width, y: Math.round(bottom - height), height };
    };
    const log = next(rows.logHeight + growth);
    const middleY = Math.round(log.y + log.height / 2);
    // The progress bars stay close to the records even in a tall row, but below the broker's controls.
    const lift = Math.min(
      places.rowControls?.isBelow ? growth / 2 : growth,
      Math.max(0, (log.height - cellSize) / 2 - 8),
    );
    const lifted = (box: Box): Box => ({ ...box, y: box.y - Math.max(2, lift) });
    const progress = hasProgress ? lifted(next(rows.progress)) : null;
    const dropped = hasDropped ? lifted(next(rows.reader)) : null;
    const reader = hasReader ? lifted(next(rows.reader)) : null;
    const verdict = needs.verdict === undefined ? null : lifted(next(needs.verdict));
    const below = next(rows.notesBelow);
    const box = { ...log, height: Math.round(bottom) - log.y };
    const inset = clamp((log.height - ROW.log.min) / 8 - 1, { min: 0, max: 4 });
    const notes =
      rows.notesBelow > 0
        ? {
            x: box.x + 10,
            y: below.y - 1 - (verdict?.height ?? 0),
            width: fetchesEnd - box.x - 16,
            height: below.height + (verdict?.height ?? 0),
          }
        : {
            x: fetchesEnd,
            y: log.y + inset,
            width: epochX - fetchesEnd,
            height: log.height - 2 * inset,
          };
    return {
      brokerId,
      index,
      box,
      middleY,
      cellY: middleY - cellSize / 2,
      progress,
      dropped,
      reader,
      verdict,
      notes,
    };
  });
}

/** While the controller rejects a request in the stacked layout, each row gives up a spare line to enlarge the comparison. */
function withControllerVerdict(layout: StageLayout, flights: Keyframe['flights']): StageLayout {
  const { stacked, rows, cluster, comparison, lanes, cellSize } = layout;
  const isRejecting = flights.some(
    ({ message, check }) => check?.error && endsOf(message).receiver === 'controller',
  );
  const line = ROW.note.oneLine;
  const lender =
    rows.notesBelow === ROW.note.twoLines
      ? 'notesBelow'
      : rows.logHeight >= cellSize + 2 * line
        ? 'logHeight'
        : null;
  if (!stacked || !isRejecting || comparison === null || lender === null) return layout;
  const gained = lanes.length * line - GAP.least;
  return {
    ...layout,
    rows: { ...rows, [lender]: rows[lender] - line },
    cluster: { ...cluster, height: cluster.height - lanes.length * line },
    comparison: { ...comparison, y: comparison.y - gained, height: comparison.height + gained },
  };
}

/** Fits the layout's rows to a keyframe. If height is short, the leader's progress bars get it first, and a consumer's fetch last. */
export function withRows(
  usual: StageLayout,
  { frame, flights }: Pick<Keyframe, 'frame' | 'flights'>,
  hasConsumer: boolean,
): StageLayout {
  const { view } = frame;
  const layout = withControllerVerdict(usual, flights);
  const running = (ids: readonly (BrokerId | null | undefined)[]) =>
    ids.filter((id) => brokerOf(view, id ?? null)?.state === 'running');
  const leaders = [
    view.partition.leader,
    ...view.brokers.flatMap((each) => (roleOf(view, each) === 'deposed' ? each.brokerId : [])),
    ...running(
      view.brokers.map(({ internals, believes }) =>
        internals?.role === 'follower' ? believes?.leader : null,
      ),
    ),
  ];
  const { consumers = [] } = view.clients ?? {};
  const read = running(
    consumers.length > 0 || !hasConsumer
      ? consumers.map(({ leader, readReplica = leader }) => readReplica)
      : [view.partition.leader],
  );
  const truncating = view.brokers.filter(
    (each) => !leaders.includes(each.brokerId) && truncatedIn(frame, each).length > 0,
  );
  const verdicts = flights.flatMap(({ message, check }) => {
    const { requester, receiver } = endsOf(message);
    if (requester !== 'client' || typeof check?.error !== 'string') return [];
    const height = ROW.verdict[check.comparison ? 'comparison' : 'error'];
    // Notes under a log are already beside the gate, so the error needs only the height that they lack.
    return [[receiver, { verdict: Math.max(0, height - layout.rows.notesBelow) }] as const];
  });
  const wishes = [
    ...leaders.map((id) => [id, { hasProgress: true }] as const),
    ...verdicts,
    ...truncating.map(({ brokerId }) => [brokerId, { hasDropped: true }] as const),
    ...(isComplete(layout.internals) ? [] : read)
      .filter((id) => !verdicts.some(([receiver]) => receiver === id))
      .map((id) => [id, { hasReader: true }] as const),
  ];
  let all: readonly Needs[] = layout.lanes.map(({ brokerId }) => ({
    brokerId,
    isMember: view.partition.isr.includes(brokerId),
  }));
  // A rejection's error can be shown elsewhere, so it must not use up the gap that separates a row from the ISR.
  const keptFor = (wish: Omit<Needs, 'brokerId'>): number =>
    wish.hasReader ? all.length * 2 * GAP.least : wish.verdict ? 2 * layout.rows.apart : 0;
  for (const [place, [id, wish]] of wishes.entries()) {
    const tried = all.map((each) => (each.brokerId === id ? { ...each, ...wish } : each));
    if (place === 0 || spareOf(layout, tried) >= keptFor(wish)) all = tried;
  }
  const lanes = placeRows(layout, all);
  // The offset numbers stay close to the first row.
  const top = Math.min(
    (lanes[0]?.box.y ?? 0) - layout.rows.labelledGap - LINE_HEIGHT,
    layout.cluster.y - LINE_HEIGHT,
  );
  return { ...layout, lanes, rulerY: Math.max(layout.rulerY, layout.stacked ? 0 : top) };
}

/** The box for a row's internals. With `keepsLine`, one line is left free for the row's note if the height allows. */
export function detailsBox({ notes }: Lane, keepsLine = false): Box {
  const hasLine = keepsLine && notes.height >= ROW.note.twoLines + ROW.note.oneLine - 4;
  const height = notes.height - (hasLine ? ROW.note.oneLine : 0);
  return { ...notes, x: notes.x + 4, width: notes.width - 8, height };
}

/** The top and the height of a label in the gap above a row, where it overlaps the ISR's outline. */
export function gapLabel(
  { rows, isrPadding }: StageLayout,
  rowTop: number,
): Pick<Box, 'y' | 'height'> {
  const { labelledGap: height } = rows;
  return { height, y: rowTop - height + (isrPadding > 7 && rows.logHeight > 60 ? 3 : 0) };
}

export function rowRadius({ height }: Box): number {
  return Math.min(14, height / 4);
}
