/** The headline, frame and record of an outcome, which a debrief can show before any replay. */
import { isOfRecords } from '#core/harms';
import type { FrameIndex } from '#core/ids';
import { OUTAGE_AFTER_MS } from '#core/scoreboard';
import { slice } from '#core/vector';
import { frameAt, framesIn } from '#engine/frame-at-time';
import { batchIn, framesOfRecord, holdersOf } from '#engine/story/record-frames';
import type { TrackHandle } from '#engine/track-handle';
import { paragraph, quoted, roundedDuration } from '#i18n/words';
import t from '#texts/debrief-outcomes';
import type { Debrief } from '../protocol';
import { faultsOf } from '../vary/faults';
import { outcomesIn, overlap, recordsOf, type Outcome } from './outcomes';
import { united } from './waits';

export function headlineOfOutcome(run: TrackHandle, outcome: Outcome): string {
  const [first] = outcome.harms;
  if (first === undefined || !isOfRecords(first)) return waitHeadline(run, outcome);
  const records = recordsOf(outcome);
  const [value, count] = [quoted(records.slice(0, 1)), records.length];
  if (hasUnknown(run, outcome))
    return count === 1 ? t().unknown(value) : t().unacknowledged(value, count);
  if (first.kind === 'failed') return t().failed(value, count);
  const isOnlySent = outcome.harms.some((harm) => isOfRecords(harm) && !harm.isAcknowledged);
  return t()[first.kind === 'lost' && isOnlySent ? 'sentAndLost' : first.kind](value, count - 1);
}

/** Whether a failed outcome has a request whose records may have been stored. The producer's card calls such a request unknown. */
function hasUnknown(run: TrackHandle, { kind, harms, partition }: Outcome): boolean {
  if (kind !== 'failed') return false;
  const requests = harms
    .filter(isOfRecords)
    .flatMap(({ record }) => ('request' in record ? record.request : []));
  return slice(run.inPartition(partition).end.history.produceRequests.promises).some(
    ({ request, status }) => status === 'unknown' && requests.includes(request),
  );
}

function waitHeadline(run: TrackHandle, outcome: Outcome): string {
  const { kind, ms, isOpen, harms, partition } = outcome;
  const time = roundedDuration(ms);
  if (kind === 'stuck') return (isOpen ? t().stillStuck : t().stuck)(time);
  const longestMs = harms.reduce((most, { fromMs, toMs }) => Math.max(most, toMs - fromMs), 0);
  const meanwhile = outcomesIn(run, partition).filter((other) => overlap(other, outcome));
  const failed = meanwhile
    .filter((other) => other.kind === 'failed')
    .reduce((sum, other) => sum + recordsOf(other).length, 0);
  const isHarmless = !isOpen && failed === 0 && !meanwhile.some((other) => other.kind === 'lost');
  const last = united(harms).at(-1) ?? outcome;
  const unbrokenMs = isOpen ? last.toMs - last.fromMs : longestMs;
  const acknowledgedAt = (ms: number): number =>
    run.inPartition(partition).frame(frameAt(run, ms)).after.view.clients?.scoreboard
      .acknowledged ?? 0;
  const isAlone =
    isOpen && acknowledgedAt(last.toMs) > acknowledgedAt(last.fromMs + OUTAGE_AFTER_MS);
  const paused = isOpen
    ? (isAlone ? t().stillWaiting : t().stillPaused)(roundedDuration(unbrokenMs))
    : t().paused(time);
  const ofFailed = meanwhile.some((other) => hasUnknown(run, other))
    ? t().unacknowledgedMeanwhile
    : t().failedMeanwhile;
  return paragraph([
    unbrokenMs > ms / 2 ? paused : t().slowed(time, roundedDuration(longestMs)),
    ...(failed > 0 ? [ofFailed(failed)] : []),
    ...(isHarmless ? [t().nothingLost] : []),
  ]);
}

/**
 * The frame that shows an outcome. For harm to records, it is the frame of the last harm. For a wait, it is the last frame
 * before the wait ended or a fault was repaired.
 */
export function frameOfOutcome(run: TrackHandle, outcome: Outcome): FrameIndex {
  const { kind, fromMs, toMs, isOpen } = outcome;
  const upTo = frameAt(run, toMs);
  if (kind !== 'paused' && kind !== 'stuck') {
    const track = run.inPartition(outcome.partition);
    const isShown = (at: FrameIndex): boolean => {
      const { before, after } = track.frame(at);
      const added = slice(after.history.harms.ended, before.history.harms.ended.size);
      return added.some((harm) => harm.kind === kind);
    };
    return framesIn(track, { fromMs: toMs, toMs }).findLast(isShown) ?? upTo;
  }
  if (isOpen) return upTo;
  const repairs = faultsOf(run)
    .filter((fault) => fault.toMs > (fromMs + toMs) / 2 && fault.toMs <= toMs)
    .flatMap(({ repairedBy }) => repairedBy[0]?.position ?? []);
  const beforeRepair = repairs.length === 0 ? upTo : run.lastFrameOf(Math.min(...repairs));
  return Math.max(frameAt(run, fromMs), Math.min(beforeRepair, frameAt(run, toMs - 1)));
}

/** The broker and offset at which to show an outcome's first record: on the leader, or else on any broker that has the record. */
export function placeOf(run: TrackHandle, outcome: Outcome, frame: FrameIndex): Debrief['place'] {
  const [first] = outcome.harms;
  if (first === undefined || !isOfRecords(first)) return null;
  const track = run.inPartition(outcome.partition);
  const batch = batchIn(framesOfRecord(track, first));
  const { view } = track.frame(frame).after;
  const holders = holdersOf(view, batch);
  const broker = holders.find((id) => id === view.partition.leader) ?? holders[0];
  return batch === undefined || broker === undefined ? null : { broker, offset: batch.baseOffset };
}
