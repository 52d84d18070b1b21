import type { FrameIndex, PartitionIndex } from '../core/ids';
import { isUnderReplicated } from '../core/partition-health';
import type { Phrase } from '../core/phrase';
import type { Frame } from './frame';
import type { MetricChanges } from './metric-changes';
import type { PartitionRows } from './partitions/partition-rows';
import { addEventColumns, addRow, type Rows } from './rows';
import { concerns, situationIn, type ObservedFrame } from './situations';
import type { TimelineModel } from './timeline-model';

/** What a track keeps of every frame. */
export interface Recorded {
  readonly rows: Rows;
  readonly metricChanges: MetricChanges;
  /** Empty in a run with one partition. */
  readonly partitions: readonly PartitionRows[];
  readonly breaks: Violation[];
}

/** The first frame at which an invariant broke, with the values that broke it. Once per invariant. */
export interface Violation {
  readonly invariant: string;
  readonly frame: FrameIndex;
  readonly finding: Phrase;
  /** Only in a run with several. */
  readonly partition?: PartitionIndex;
}

type Change = Pick<Frame, 'event' | 'before' | 'after'>;

/** Adds the next frame, and checks the invariants of every partition that it concerns. */
export function recordFrame<State>(
  track: Recorded,
  model: TimelineModel<State>,
  frame: ObservedFrame<State>,
): void {
  const { rows, breaks } = track;
  const index = rows.kinds.length;
  const { event, partitions } = frame;
  if (partitions === undefined) {
    checkInvariants(breaks, model, frame, { frame: index });
    recordChange(track, model, frame, index);
    return;
  }
  track.partitions.forEach((own, partition) => {
    if (!concerns(event, partition)) return;
    const before = situationIn(partitions.before, partition);
    const change = { event, before, after: situationIn(partitions.after, partition) };
    checkInvariants(breaks, model, change, { frame: index, partition });
    own.frames.push(index);
    recordChange(own, model, change, index);
  });
  addEventColumns(rows, frame);
  rows.marks.push(track.partitions[event.partition ?? 0]?.rows.marks.at(-1) ?? 'routine');
  rows.partitions.push(event.partition ?? null);
  rows.hasSameCause.push(partitions.hasSameCause);
  const { situations } = partitions.after;
  rows.underReplicated.push(situations.filter(({ view }) => isUnderReplicated(view)).length);
}

function recordChange<State>(
  { rows, metricChanges }: Pick<Recorded, 'rows' | 'metricChanges'>,
  model: TimelineModel<State>,
  change: Change,
  index: FrameIndex,
): void {
  addRow(rows, change);
  rows.marks.push(model.markOf(rows, rows.kinds.length - 1));
  // Before the first frame there is no cluster to compare with.
  if (index === 0) return;
  model.metrics.compare(change.before, change.after, (place) => metricChanges[place]?.push(index));
}

function checkInvariants<State>(
  breaks: Violation[],
  model: TimelineModel<State>,
  { event, before, after }: Change,
  where: Pick<Violation, 'frame' | 'partition'>,
): void {
  for (const invariant of model.invariants) {
    const finding = invariant.check(before, event, after);
    if (finding === null) continue;
    if (breaks.some((known) => known.invariant === invariant.id)) continue;
    breaks.push({ invariant: invariant.id, ...where, finding });
  }
}
