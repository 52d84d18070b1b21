/**
 * Finds one changed setting under which the same faults do not have a debrief's outcome.
 *
 * The run is replayed with one other value of acks, min.insync.replicas, enable.idempotence or
 * unclean.leader.election.enable at a time, and first with a lower replica.lag.time.max.ms if a disk fault stopped
 * writes. The first setting under which the outcome does not occur is named. Nothing may be lost or duplicated
 * instead, and the same broker must lead at the first cause. A setting that shortens a pause by half, and by 5 s or
 * more, counts too.
 */
import { firstIndex } from '../../core/first-index';
import type { FrameIndex, Ms } from '../../core/ids';
import { logDirOf } from '../../core/log-dir-view';
import { LimitError } from '../../core/model';
import type { ScoreCount } from '../../core/scoreboard';
import { brokerOf, type ClusterView } from '../../core/view';
import {
  eachPartition,
  partitionNamed,
  partitionNameOf,
} from '../../engine/partitions/each-partition';
import { finalScoreboard } from '../../engine/partitions/totals';
import { framesBehind } from '../../engine/score-frames';
import type { TrackHandle } from '../../engine/track-handle';
import type { Remedy, RemedyEffect, SettingChanges } from '../protocol';
import type { Run } from '../storage/run';
import { Cancelled } from '../tasks/long-task';
import { Rejection } from '../validation/rejection';
import { replayChanged } from './replay-changed';

/** The replay runs on for this long, because under another setting the harm may come later. */
const AFTERMATH_MS = 30_000;
/** A pause that is longer by less than this is not worth a warning. */
const NOTICEABLE_MS = 5_000;

/** The default of replica.lag.time.max.ms before Kafka 2.5. */
const SHORT_LAG_TIME_MS = 10_000;

interface Source {
  readonly run: Run;
  readonly track: TrackHandle;
}

/**
 * `from` is the frame of the first cause, in `partition` if there are several. A setting that avoids the outcome comes
 * before one that at least halves a pause, unless that one costs no safety. Null if none of those that were tried helps.
 */
export async function remedyOf(
  source: Source,
  {
    count,
    from,
    partition = null,
  }: { count: ScoreCount; from: FrameIndex; partition?: string | null },
): Promise<Remedy | null> {
  const original = partitionNamed(source.track, partition);
  const { view } = original.frame(from).after;
  let best: { remedy: Remedy; shortenedMs: Ms } | null = null;
  for (const candidate of candidatesOf(count, view, original)) {
    const trial = await trialOf(source, candidate.changes, {
      count,
      partition,
      fromMs: view.nowMs,
    });
    if (trial === null) continue;
    const remedy = { ...candidate, ...trial };
    // A setting for the whole cluster that only moves the pause to another partition is no remedy.
    const elsewhereMs = trial.stillPaused?.ms ?? 0;
    if (!candidate.isLessSafe && elsewhereMs > pausedSince(original, view.nowMs) / 2) continue;
    if (trial.effect.kind !== 'shortens' || !candidate.isLessSafe) return remedy;
    const { shortenedMs } = trial.effect;
    if (shortenedMs < (best?.shortenedMs ?? Infinity)) best = { remedy, shortenedMs };
  }
  return best?.remedy ?? null;
}

/** What one changed setting does. Null if it does not help, or the run cannot be replayed under it. */
async function trialOf(
  source: Source,
  changes: SettingChanges,
  { count, partition, fromMs }: { count: ScoreCount; partition: string | null; fromMs: Ms },
): Promise<Pick<Remedy, 'isLessAvailable' | 'effect' | 'stillPaused'> | null> {
  try {
    const original = partitionNamed(source.track, partition);
    const replayed = await replayChanged(source, changes);
    const own = partitionNamed(replayed, partition);
    // These compare runs of the same length, so they come before the aftermath.
    const isLessAvailable = hasMoreDowntime(replayed, source.track);
    const shortening = count === 'outages' ? shorteningOf(own, { original, fromMs }) : null;
    const stillPaused = count === 'outages' ? longestPause(replayed, partition, fromMs) : undefined;
    if (!isSound(own, { original, fromMs })) return null;
    const effect = avoids(own, count, fromMs) ? avoidanceOf(replayed, count) : shortening;
    return effect === null
      ? null
      : { isLessAvailable, effect, ...(stillPaused && { stillPaused }) };
  } catch (error) {
    const isInapplicable = error instanceof Rejection || error instanceof LimitError;
    if (!isInapplicable || error instanceof Cancelled) throw error;
    return null;
  }
}

/** The longest noticeable pause from a time on, among the partitions other than `own`. */
function longestPause(track: TrackHandle, own: string | null, fromMs: Ms): Remedy['stillPaused'] {
  return eachPartition(track)
    .flatMap((one) => {
      const partition = partitionNameOf(one) ?? own;
      return partition === null || partition === own
        ? []
        : { partition, ms: pausedSince(one, fromMs) };
    })
    .filter(({ ms }) => ms >= NOTICEABLE_MS)
    .sort((a, b) => b.ms - a.ms)[0];
}

function avoidanceOf(replayed: TrackHandle, count: ScoreCount): RemedyEffect {
  const left = eachPartition(replayed).filter((one) => rises(one, count, -Infinity));
  if (left.length === 0) return { kind: 'avoids' };
  return { kind: 'avoidsLast', partitions: left.flatMap((one) => partitionNameOf(one) ?? []) };
}

/** Null unless the pauses are at least halved, by a noticeable time. */
function shorteningOf(
  track: TrackHandle,
  { original, fromMs }: { original: TrackHandle; fromMs: Ms },
): RemedyEffect | null {
  const [originalMs, shortenedMs] = [pausedSince(original, fromMs), pausedSince(track, fromMs)];
  const isShorter = shortenedMs <= originalMs / 2 && originalMs - shortenedMs >= NOTICEABLE_MS;
  return isShorter ? { kind: 'shortens', originalMs, shortenedMs } : null;
}

/** The time without writes from a time to the end of a run. */
function pausedSince(track: TrackHandle, fromMs: number): number {
  const [before, after] = [viewBefore(track, fromMs), track.end.view].map(
    ({ clients }) => clients?.scoreboard.withoutWritesMs ?? 0,
  );
  return (after ?? 0) - (before ?? 0);
}

function hasMoreDowntime(track: TrackHandle, original: TrackHandle): boolean {
  const [now, before] = [finalScoreboard(track), finalScoreboard(original)];
  if (now === null || before === null) return false;
  return now.failed > before.failed || now.withoutWritesMs > before.withoutWritesMs + NOTICEABLE_MS;
}

function viewBefore(track: TrackHandle, ms: number): ClusterView {
  const next = firstIndex(0, track.frameCount, (frame) => (track.rows.nowMs[frame] ?? 0) >= ms);
  return track.frame(Math.max(0, next - 1)).after.view;
}

/** Whether a replay meets the same faults from a time on, and loses or duplicates no record. It runs the aftermath. */
function isSound(
  track: TrackHandle,
  { original, fromMs }: { original: TrackHandle; fromMs: number },
): boolean {
  const { rows } = track.inPartition(null);
  // If the runs have parted before, a fault that hit the leader now hits a follower, and that is only luck.
  if (viewBefore(track, fromMs).partition.leader !== viewBefore(original, fromMs).partition.leader)
    return false;
  if (rows.capabilities.network) track.perform({ type: 'advanceClock', ms: AFTERMATH_MS });
  // A producer whose settings conflict never starts, and that is no remedy.
  if (rows.kinds.includes('ClientConfigRejected')) return false;
  return eachPartition(track).every(
    (partition) => !rises(partition, 'lost', fromMs) && !rises(partition, 'duplicated', fromMs),
  );
}

/** Whether a run is free of the outcome from a time on. */
function avoids(track: TrackHandle, count: ScoreCount, fromMs: number): boolean {
  // A pause that began earlier does not raise the count again.
  const { outageSinceMs = null } = viewBefore(track, fromMs).clients?.scoreboard ?? {};
  if (count === 'outages' && outageSinceMs !== null) return false;
  return eachPartition(track).every((partition) => !rises(partition, count, fromMs));
}

function rises({ rows, frameCount }: TrackHandle, count: ScoreCount, fromMs: number): boolean {
  return framesBehind(rows.scoreChanges, count, { upTo: frameCount - 1, limit: 1 }).some(
    (frame) => (rows.nowMs[frame] ?? 0) >= fromMs,
  );
}

/** The settings that can matter to an outcome, the most usual first. */
function candidatesOf(
  count: ScoreCount,
  view: ClusterView,
  track: TrackHandle,
): readonly Omit<Remedy, 'isLessAvailable' | 'effect'>[] {
  const producer = view.clients?.producers[0]?.settings;
  const handMade = track.commands.flatMap((command) =>
    command.type === 'produce' ? command.acks : [],
  );
  const minIsr = view.settings.minInsyncReplicas;
  // It is the election that this setting decides, and that may come long after the first cause.
  const isUnclean = track.end.view.controller?.uncleanLeaderElection;
  const isSafer = count !== 'outages' && count !== 'failed';
  const offer = (
    isWanted: boolean,
    name: string,
    setting: string,
    value: string | number | boolean,
  ) =>
    isWanted
      ? [{ label: `${setting}=${value}`, changes: { [name]: String(value) }, isLessSafe: !isSafer }]
      : [];
  const acks = isSafer ? 'all' : '1';
  const isOther = (given: unknown): boolean => (isSafer ? given !== 'all' : given === 'all');
  const minIsrs = view.partition.replicas
    .map((_, index) => index + 1)
    .filter((value) => (isSafer ? value > minIsr : value < minIsr));
  const ofTopic = (isSafer ? minIsrs : minIsrs.reverse()).flatMap((value) =>
    offer(true, 'minInsyncReplicas', 'min.insync.replicas', value),
  );
  const ofAcks = [
    ...offer(producer !== undefined && isOther(producer['acks']), 'producer.acks', 'acks', acks),
    ...offer(handMade.some(isOther), 'acks', 'acks', acks),
  ];
  if (count === 'acknowledged') return [];
  // These would rely on the leader's own appends, which the model does not slow down but a real disk would.
  if (!isSafer && hasSlowLeader(view)) return [];
  return [
    ...(isSafer ? [] : lagTimeCandidates(view)),
    ...(isSafer ? ofAcks : []),
    ...offer(
      isSafer && count !== 'lost' && producer?.['enable.idempotence'] === false,
      'producer.enable.idempotence',
      'enable.idempotence',
      true,
    ),
    ...offer(
      isUnclean === isSafer,
      'kafka.uncleanLeaderElection',
      'unclean.leader.election.enable',
      !isSafer,
    ),
    ...ofTopic,
    ...(isSafer ? [] : ofAcks),
  ];
}

function hasSlowLeader(view: ClusterView): boolean {
  const leader = brokerOf(view, view.partition.leader);
  return leader !== undefined && (logDirOf(leader)?.delayMs ?? 0) > 0;
}

/** A follower with a bad disk or a failed fetcher keeps its session, so only the lag limit ends the wait for it. */
function lagTimeCandidates({ brokers, settings }: ClusterView) {
  const isStuck = brokers.some(
    ({ logDirs = [], internals }) =>
      logDirs.some(({ delayMs, isOffline }, dir) => delayMs > 0 || (isOffline && dir > 0)) ||
      internals?.fetchFailed === true,
  );
  if (!isStuck || settings.replicaLagTimeMaxMs <= SHORT_LAG_TIME_MS) return [];
  const label = `replica.lag.time.max.ms=${SHORT_LAG_TIME_MS}`;
  return [
    { label, changes: { replicaLagTimeMaxMs: String(SHORT_LAG_TIME_MS) }, isLessSafe: false },
  ];
}
