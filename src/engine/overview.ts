import type { BrokerId, FrameIndex, LeaderEpoch, Ms, Offset } from '#core/ids';
import type { PlayingAxis } from './frame-times';
import { IMPORTANCE, mostImportant, type Importance } from './importance';
import type { Mark } from './mark';
import type { Rows } from './rows';
import type { Stretch } from './stretch';
import { withTimeSamples } from './time-samples';

/**
 * The data from which the timeline draws a whole run, which has `frames` frames. A run with more than two frames for each column
 * is sampled by frame and by time, so that its bands and levels begin and end at sampled frames.
 */
export interface Overview {
  readonly frames: number;
  /** The cluster time of frame 0. */
  readonly startMs: Ms;
  readonly brokers: readonly BrokerId[];
  /** Stretches in which a broker was in the ISR. */
  readonly isrBands: readonly BrokerBand[];
  /** Stretches in which a broker led in one epoch. */
  readonly leaderBands: readonly (BrokerBand & { readonly leaderEpoch: LeaderEpoch })[];
  /** Stretches in which a broker was paused; `ms` is null where the pause has not ended or the run is sampled. */
  readonly pauses: readonly (BrokerBand & { readonly ms: Ms | null })[];
  /** Stretches in which a running broker believed that it led, and was not the registered leader. */
  readonly beliefs: readonly BrokerBand[];
  /** Stretches in which a broker was down after a crash, and after a clean shutdown. */
  readonly crashes: readonly BrokerBand[];
  readonly shutdowns: readonly BrokerBand[];
  /** Stretches in which a broker held no replica of the partition. */
  readonly unassigned: readonly BrokerBand[];
  /** The leader's log end offset over the run, as the frames at which it changes. */
  readonly logEndOffset: readonly Level[];
  readonly highWatermark: readonly Level[];
  /** How many partitions are under-replicated. Only the overview of all of several partitions has it, in place of the two offsets. */
  readonly underReplicated?: readonly Level[];
  /** The marks of the events. A long run has only the most important one of each column. */
  readonly marks: readonly MarkedFrame[];
  /** The long waits between two frames. A long run has only the longest one of each column. */
  readonly gaps: readonly Gap[];
  /** The axis in playing time; present only if it was requested. */
  readonly playing?: PlayingAxis;
}

/** A stretch of a broker's row; `from` inclusive, `to` exclusive. */
interface BrokerBand {
  readonly broker: BrokerId;
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

/** A wait without frames: `ms` of cluster time pass between `frame` and the frame before it. */
export interface Gap {
  readonly frame: FrameIndex;
  readonly ms: Ms;
}

/** A value that holds from `frame` until the next level. It is null if there is none, such as the leader's LEO without a leader. */
interface Level {
  readonly frame: FrameIndex;
  readonly value: Offset | null;
}

/**
 * Samples a run to `columns` columns (at least 1), and a `zoomed` range of it to as many again. It reads only rows, and replays
 * nothing.
 */
export function overviewOf(rows: Rows, columns: number, zoomed?: Stretch): Overview {
  const samples = samplesOf(rows, columns, zoomed);
  return {
    frames: rows.kinds.length,
    startMs: rows.nowMs[0] ?? 0,
    brokers: rows.brokers,
    isrBands: maskBands(rows, samples, rows.isrMasks),
    leaderBands: leaderBands(rows, samples),
    pauses: pauses(rows, samples),
    beliefs: maskBands(rows, samples, rows.believerMasks),
    crashes: maskBands(rows, samples, rows.crashedMasks),
    shutdowns: maskBands(rows, samples, rows.stoppedMasks),
    unassigned: maskBands(rows, samples, rows.unassignedMasks),
    logEndOffset: levels(samples, (at) => leaderEnd(rows, at)),
    highWatermark: levels(samples, (at) => rows.highWatermarks[at] ?? 0),
    ...(rows.underReplicated.length > 0 && {
      underReplicated: levels(samples, (at) => underReplicatedAfterGroup(rows, at)),
    }),
    marks: eventMarks(rows, columns, zoomed ?? { from: 0, to: rows.kinds.length }),
    gaps: gaps(rows, columns),
  };
}

/** The frames that the timeline samples, in order. In a short run, those are all of its frames. */
export function samplesOf(
  { nowMs }: Rows,
  columns: number,
  zoomed?: Stretch,
): readonly FrameIndex[] {
  const sample = (times: readonly Ms[]): readonly FrameIndex[] =>
    withTimeSamples(sampledFrames(times.length, 2 * columns), times, columns / 2);
  if (zoomed === undefined) return sample(nowMs);
  const closer = sample(nowMs.slice(zoomed.from, zoomed.to)).map((frame) => zoomed.from + frame);
  return [...new Set([...sample(nowMs), ...closer])].sort((one, other) => one - other);
}

/** A wait without frames that is longer than this, in cluster time, is pointed out. No ordinary exchange of messages takes so long. */
export const LONG_WAIT_MS = 800;

function gaps({ nowMs }: Rows, columns: number): readonly Gap[] {
  const frames = nowMs.length;
  const longest = new Map<number, Gap>();
  for (let frame = 1; frame < frames; frame += 1) {
    const ms = (nowMs[frame] ?? 0) - (nowMs[frame - 1] ?? 0);
    if (ms <= LONG_WAIT_MS) continue;
    const column = Math.floor((frame * Math.min(frames, columns)) / frames);
    if (ms > (longest.get(column)?.ms ?? 0)) longest.set(column, { frame, ms });
  }
  return [...longest.values()];
}

/** At most `most` (at least 2) frames in ascending order, evenly spread, always with the first and the last. */
function sampledFrames(frames: number, most: number): readonly FrameIndex[] {
  if (frames <= most) return Array.from({ length: frames }, (_, at) => at);
  const last = Math.max(1, most - 1);
  return Array.from({ length: last + 1 }, (_, at) => Math.round((at * (frames - 1)) / last));
}

function leaderEnd(rows: Rows, at: FrameIndex): Offset | null {
  const leader = rows.leaders[at] ?? null;
  if (leader === null) return null;
  return rows.logEndOffsets[rows.brokers.indexOf(leader)]?.[at] ?? 0;
}

interface Band<Key> {
  readonly key: Key;
  readonly from: FrameIndex;
  readonly to: FrameIndex;
}

/** Groups consecutive samples with the same key into bands. Samples with a null key get no band. Keys are compared by identity. */
function bands<Key>(
  samples: readonly FrameIndex[],
  frames: number,
  keyAt: (at: FrameIndex) => Key | null,
): readonly Band<Key>[] {
  const found: Band<Key>[] = [];
  let key: Key | null = null;
  let from = 0;
  const close = (to: FrameIndex): void => {
    if (key !== null) found.push({ key, from, to });
  };
  for (const at of samples) {
    const next = keyAt(at);
    if (next === key) continue;
    close(at);
    key = next;
    from = at;
  }
  close(frames);
  return found;
}

function maskBands(
  rows: Rows,
  samples: readonly FrameIndex[],
  masks: readonly number[],
): readonly BrokerBand[] {
  return rows.brokers.flatMap((broker, column) => {
    const memberAt = (at: FrameIndex): true | null =>
      ((masks[at] ?? 0) & (1 << column)) === 0 ? null : true;
    return bands(samples, rows.kinds.length, memberAt).map(({ from, to }) => ({
      broker,
      from,
      to,
    }));
  });
}

function pauses(rows: Rows, samples: readonly FrameIndex[]): Overview['pauses'] {
  const { nowMs } = rows;
  return maskBands(rows, samples, rows.pausedMasks).map((band) => {
    const end = nowMs[band.to];
    const isKnown = end !== undefined && samples.length === nowMs.length;
    return { ...band, ms: isKnown ? end - (nowMs[band.from] ?? 0) : null };
  });
}

function leaderBands(rows: Rows, samples: readonly FrameIndex[]): Overview['leaderBands'] {
  const keyAt = (at: FrameIndex): string | null => {
    const leader = rows.leaders[at] ?? null;
    return leader === null ? null : `${leader}/${rows.leaderEpochs[at] ?? 0}`;
  };
  return bands(samples, rows.kinds.length, keyAt).map(({ from, to }) => ({
    broker: rows.leaders[from] ?? 0,
    leaderEpoch: rows.leaderEpochs[from] ?? 0,
    from,
    to,
  }));
}

function levels(
  samples: readonly FrameIndex[],
  valueAt: (at: FrameIndex) => Offset | null,
): readonly Level[] {
  const found: Level[] = [];
  for (const frame of samples) {
    const value = valueAt(frame);
    if (found.at(-1)?.value !== value) found.push({ frame, value });
  }
  return found;
}

/** The number of under-replicated partitions after all frames with the same cause as this one, so that they show as one change. */
function underReplicatedAfterGroup(rows: Rows, frame: FrameIndex): number {
  let last = frame;
  while (rows.hasSameCause[last + 1] === true) last += 1;
  return rows.underReplicated[last] ?? 0;
}

interface MarkedFrame {
  readonly frame: FrameIndex;
  readonly mark: Mark;
  readonly importance: Importance;
}

/** The mark of every frame; with more frames than columns, that of each column's most important one. */
function eventMarks(
  { marks, importances }: Rows,
  most: number,
  range: Stretch,
): readonly MarkedFrame[] {
  const count = range.to - range.from;
  const columns = Math.min(most, count);
  const startOf = (column: number) => range.from + Math.floor((column * count) / columns);
  return Array.from({ length: columns }, (_, column) => {
    const from = startOf(column);
    const frame = mostImportant(importances, { from, to: startOf(column + 1) }) ?? from;
    const importance = importances[frame] ?? IMPORTANCE.idle;
    return { frame, mark: marks[frame] ?? 'routine', importance };
  });
}
