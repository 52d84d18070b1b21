/** Finds the outcome that a query asks about. */
import { isOfRecords } from '#sim/core/harms';
import type { FrameIndex, Ms } from '#base/ids';
import { forkAt } from '#sim/engine/fork';
import { frameAt, timeOf } from '#sim/engine/frame-at-time';
import type { TrackHandle } from '#sim/engine/track-handle';
import type { Debrief, DebriefQuery } from '../reports/index';
import { checkFrame } from '../validation/check-frame';
import { frameOfOutcome } from './headline';
import { outcomesOf, overlap, recordsOf, type Outcome, type OutcomeKind } from './outcomes';

/** The kinds of outcome, the worst first. An experiment is judged by the first kind that it has. */
const WORST_FIRST: readonly OutcomeKind[] = [
  'lost',
  'duplicated',
  'reordered',
  'paused',
  'failed',
  'stuck',
];

/** A comparator that puts the worst kind of outcome first. */
export function byHarm(one: Outcome, other: Outcome): number {
  return WORST_FIRST.indexOf(one.kind) - WORST_FIRST.indexOf(other.kind);
}

export interface Chosen {
  /** A copy of the run up to the query's frame. The copy stays unchanged while the debrief's replays go on. */
  readonly run: TrackHandle;
  /** The last frame that the copy shares with the original run. */
  readonly lastFrame: FrameIndex;
  /** When the experiment began; -Infinity if the query is not about an experiment. */
  readonly sinceMs: Ms;
  readonly outcome: Outcome | null;
  /** The names of the other partitions that have the same kind of outcome at the same time. */
  readonly alsoIn: readonly string[];
  readonly earlierMs: Ms | null;
  readonly among: Debrief['among'];
}

export function choose(
  track: TrackHandle,
  { of, upTo, beforeMs = Infinity, partition }: DebriefQuery,
): Chosen {
  const fork = forkAt(track, checkFrame(track, upTo, 'upTo'));
  const run = fork.track.upTo(fork.commandNumber);
  const only = run.partitionNames.indexOf(partition ?? '');
  const sinceMs = 'from' in of ? timeOf(track, checkFrame(track, of.from, 'from')) : -Infinity;
  const counted = outcomesOf(run).filter(
    (one) => only === -1 || 'from' in of || one.partition === only,
  );
  const all = counted.filter(
    (one) => one.toMs <= beforeMs && (!('from' in of) || endsAfter(run, one, of.from)),
  );
  const kind =
    'kind' in of ? of.kind : WORST_FIRST.find((each) => all.some((one) => one.kind === each));
  const alike = all.filter((one) => one.kind === kind);
  const newest = alike.toSorted((one, other) => other.toMs - one.toMs)[0];
  // Simultaneous outcomes in several partitions count as one case.
  const atOnce = alike.filter(
    (one) => 'from' in of || (newest !== undefined && overlap(one, newest)),
  );
  // An experiment is aimed at the open partition or else the first. That one is preferred, even if another fared worse.
  const aimedAt = atOnce.filter((one) => 'from' in of && one.partition === Math.max(0, only));
  const outcome = mostTelling(run, aimedAt.length > 0 ? aimedAt : atOnce);
  const others = new Set(
    atOnce.map((one) => one.partition).filter((one) => one !== outcome?.partition),
  );
  const startMs = Math.min(...atOnce.map(({ fromMs }) => fromMs), Infinity);
  const hasEarlier = 'kind' in of && alike.some(({ toMs }) => toMs < startMs);
  return {
    run,
    lastFrame: fork.frame,
    sinceMs,
    outcome,
    alsoIn: run.partitionNames.filter((_, index) => others.has(index)),
    earlierMs: hasEarlier ? startMs - 1 : null,
    among:
      'kind' in of
        ? { number: caseCount(alike), count: caseCount(counted.filter((one) => one.kind === kind)) }
        : null,
  };
}

/** How many separate cases the outcomes form. Outcomes that overlap in time count as one case. */
function caseCount(outcomes: readonly Outcome[]): number {
  let left = outcomes.toSorted((one, other) => other.toMs - one.toMs);
  for (let count = 0; ; count += 1) {
    const [newest] = left;
    if (newest === undefined) return count;
    const startMs = Math.min(
      newest.fromMs,
      ...left.filter((one) => overlap(one, newest)).map(({ fromMs }) => fromMs),
    );
    left = left.filter(({ toMs }) => toMs < startMs);
  }
}

/** Whether an outcome ends after a frame. In a model without a network, both can be in the same millisecond. */
export function endsAfter(run: TrackHandle, outcome: Outcome, frame: FrameIndex): boolean {
  const ms = timeOf(run, frame);
  return outcome.toMs === ms ? frameOfOutcome(run, outcome) > frame : outcome.toMs > ms;
}

/** The largest outcome, or preferably a simultaneous one whose writes do not merely wait behind another partition's request. */
function mostTelling(run: TrackHandle, outcomes: readonly Outcome[]): Outcome | null {
  const sizeOf = (one: Outcome): number =>
    one.harms.some(isOfRecords) ? recordsOf(one).length : one.ms;
  const sorted = outcomes.toSorted((one, other) => sizeOf(other) - sizeOf(one));
  const [largest] = sorted;
  if (largest === undefined || sorted.length === 1) return largest ?? null;
  return sorted.find((one) => overlap(one, largest) && !isBlocked(run, one)) ?? largest;
}

/** Whether writes wait behind another partition's request. */
function isBlocked(run: TrackHandle, { kind, partition, fromMs, toMs }: Outcome): boolean {
  if (kind !== 'paused') return false;
  const { view } = run.inPartition(partition).frame(frameAt(run, (fromMs + toMs) / 2)).after;
  return view.clients?.blocked !== undefined;
}
