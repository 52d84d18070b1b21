/**
 * The rows of a run with several partitions. Each partition has rows for the frames that concern it and no others, so a
 * model reads them as those of a run with one partition. The run's own rows say what happened, when and where:
 *
 *     frame        0       1        2        3       4
 *     the run      opened  append   append   crash   elected
 *     orders-0     opened  append            crash   elected
 *     orders-1     opened           append   crash
 */
import { firstIndex } from '../../core/first-index';
import type { FrameIndex } from '../../core/ids';
import type { ClusterView } from '../../core/view';
import type { MetricIndex } from '../../core/metric';
import { changesUpTo, noChanges, truncateChanges, type MetricChanges } from '../metric-changes';
import { emptyRows, rowsUpTo, STATE_COLUMNS, truncateRows, type Rows } from '../rows';
import { SCORE_COUNTS } from '../../core/scoreboard';
import type { Effect, TimelineModel } from '../timeline-model';

export interface PartitionRows {
  /** The frame of each row. */
  readonly frames: FrameIndex[];
  readonly rows: Rows;
  /** By frame, not by row. */
  readonly metricChanges: MetricChanges;
}

export function emptyPartitionRows(view: ClusterView, metrics: MetricIndex): PartitionRows {
  const metricChanges = noChanges(metrics, view.brokers.length);
  return { frames: [], rows: emptyRows(view), metricChanges };
}

/** How many rows come before a frame. */
export function rowsBefore({ frames }: PartitionRows, frame: FrameIndex): number {
  return firstIndex(0, frames.length, (row) => (frames[row] ?? frame) >= frame);
}

/** The rows before frame `end`, as a copy. */
export function partitionRowsUpTo(partition: PartitionRows, end: FrameIndex): PartitionRows {
  const count = rowsBefore(partition, end);
  return {
    frames: partition.frames.slice(0, count),
    rows: rowsUpTo(partition.rows, count),
    metricChanges: changesUpTo(partition.metricChanges, end),
  };
}

/** Drops the rows from frame `end` on. */
export function truncatePartitionRows(partition: PartitionRows, end: FrameIndex): void {
  partition.frames.length = rowsBefore(partition, end);
  truncateRows(partition.rows, partition.frames.length);
  truncateChanges(partition.metricChanges, end);
}

/** The cause of a frame that concerns this partition. */
export function causeIn(
  partition: PartitionRows,
  causeOf: TimelineModel<unknown>['causeOf'],
  { index, event, stepStart, startOfStep }: Effect,
): FrameIndex | null {
  const row = causeOf(partition.rows, {
    index: rowsBefore(partition, index),
    event,
    stepStart: rowsBefore(partition, stepStart),
    startOfStep: (step) => {
      const start = startOfStep?.(step);
      return start === undefined ? undefined : rowsBefore(partition, start);
    },
  });
  return partition.frames[row ?? -1] ?? null;
}

/**
 * Extends `spread` to a row for every frame of the run. In a frame of another partition, only time passes for this one.
 */
export function spreadRows(spread: Rows, partition: PartitionRows, run: Rows): void {
  const { frames, rows } = partition;
  const first = spread.kinds.length;
  const firstRow = rowsBefore(partition, first);
  for (let frame = first, row = firstRow - 1; frame < run.kinds.length; frame += 1) {
    const isOwn = frames[row + 1] === frame;
    if (isOwn) row += 1;
    const copy = <Value>(column: (of: Rows) => Value[] | undefined, otherwise?: Value): void => {
      const value = isOwn || otherwise === undefined ? column(rows)?.[row] : otherwise;
      if (value !== undefined) column(spread)?.push(value);
    };
    copy(({ kinds }) => kinds, 'ClockAdvanced');
    copy(({ subjects }) => subjects, null);
    copy(({ changes }) => changes, null);
    copy(({ marks }) => marks, 'routine');
    spread.nowMs.push(run.nowMs[frame] ?? 0);
    for (const name of STATE_COLUMNS) copy<number | null>((of) => of[name]);
    rows.brokers.forEach((_, broker) => {
      copy(({ logEndOffsets }) => logEndOffsets[broker]);
    });
  }
  const isNew = (row: number): boolean => row >= firstRow;
  for (const row of rows.isrChanges.filter(isNew)) spread.isrChanges.push(frames[row] ?? 0);
  for (const count of SCORE_COUNTS) {
    const { frames: changed, values } = rows.scoreChanges[count];
    const to = spread.scoreChanges[count];
    for (let at = to.frames.length; at < changed.length; at += 1) {
      to.frames.push(frames[changed[at] ?? 0] ?? 0);
      to.values.push(values[at] ?? 0);
    }
  }
}
