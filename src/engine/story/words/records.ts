/** Writes the captions of truncations, losses and duplicates. */
import type { RecordHarm } from '#core/harms';
import type { BrokerId, FrameIndex } from '#core/ids';
import { isReplicaOffline } from '#core/log-dir-view';
import { scoreboardOf } from '#core/scoreboard-of';
import { brokerOf, type ClusterView } from '#core/view';
import { brokersNamed, quoted } from '#i18n/words';
import type { Frame } from '../../frame';
import type { TrackHandle } from '../../track-handle';
import { isBlocked } from '../key-events';
import t from '#texts/step-words';
import { batchIn, framesOfRecord, holdersOf } from '../record-frames';
import { stepsIn, type KeyEvent } from '../step';
import { modelTelling, type Teller } from './telling';
import { recordsNamed } from './watermark';

export const tellTruncation: Teller = (track, keyEvent) => {
  const { event, after } = keyEvent;
  if (event.type !== 'LogTruncated' || event.removed.length === 0)
    return modelTelling(track, keyEvent);
  const { broker, to, cause, leader, removed } = event;
  const records = recordsNamed(removed.map(({ value }) => value));
  if (cause === 'lostLog')
    return { headline: t().truncatedByFault(broker, records), reasons: [t().notOnDisk(to)] };
  if (leader === undefined || (cause !== 'divergence' && cause !== 'leaderEnd'))
    return modelTelling(track, keyEvent);
  const { lost } = scoreboardOf(after.view, after.history.produceRequests);
  return {
    headline: t().truncates(broker, records),
    reasons: [
      (cause === 'divergence' ? t().divergesFrom : t().differsFrom)(to, leader),
      ...(lost === 0 ? [t().nothingLost] : []),
    ],
  };
};

export const tellLoss: Teller = (track, keyEvent) => {
  const { harm, count, frame } = keyEvent;
  if (harm === undefined) return modelTelling(track, keyEvent);
  const record = quoted(harm.values.slice(0, 1));
  return {
    headline: (harm.isAcknowledged ? t().lost : t().sentAndLost)(record, count),
    reasons: [mechanismOfLoss(track, harm, frame)],
  };
};

/** One sentence on how a record was lost: the setting that let it count as written, and the fault that then removed it. */
export function mechanismOfLoss(track: TrackHandle, harm: RecordHarm, lostAt: FrameIndex): string {
  const record = quoted(harm.values.slice(0, 1));
  const frames = framesOfRecord(track, harm, lostAt);
  const append = frames.findLast(({ event }) => event.type === 'RecordsAppended');
  if (append?.event.type !== 'RecordsAppended' && !harm.isAcknowledged)
    return t().neverStored(record);
  const acknowledgement = frames.findLast(({ event }) => event.type.endsWith('Acknowledged'));
  const written = (harm.isAcknowledged ? acknowledgement : undefined) ?? append;
  const { broker = 0, acks = 'all' } = (written?.event ?? {}) as {
    broker?: BrokerId;
    acks?: string;
  };
  const since = append ?? written;
  const leaderThen = since?.after.view.partition.leader ?? broker;
  if (leaderThen !== broker && acks !== 'all')
    return t().lostByDeposed(record, broker, acks, leaderThen);
  const holders = written ? holdersOf(written.after.view, batchIn(frames)) : [];
  const setting =
    acks === 'all'
      ? copiesClause(written, [...new Set([broker, ...holders])].sort())
      : acks === '1'
        ? t().byAcksOne
        : t().byAcksZero;
  const later = stepsIn(track.story, since?.index, lostAt)
    .flatMap(({ keyEvents }) => keyEvents)
    .filter(({ partition }) => partition === (track.partition ?? 0));
  const offset = batchIn(frames)?.baseOffset ?? 0;
  const fault = faultClause(later, { broker, offset, acks });
  // Unlike a crash, a disconnection can come before the write.
  const successor = later.find(({ kind }) => kind === 'election')?.after.view.partition.leader;
  const wasCutOff = since && isCutOff(since.after.view, broker) && fault === t().wasCutOff(broker);
  return wasCutOff === true && typeof successor === 'number'
    ? t().lostWhileCutOff(record, setting, broker, successor)
    : t().lostBecause(record, setting, fault);
}

function copiesClause(acknowledgement: Frame | undefined, holders: readonly BrokerId[]): string {
  const { partition, settings } = acknowledgement?.after.view ?? {};
  if (partition?.replicas.every((id) => holders.includes(id)) === true) return t().byAll;
  const min = settings?.minInsyncReplicas ?? Infinity;
  const who = brokersNamed(holders);
  return holders.length < min ? t().byCopies(who) : t().byMinIsr(min, who);
}

/** The clause that names the fault which lost a record. `later` has the partition's key events from the append to the loss. */
function faultClause(
  later: readonly KeyEvent[],
  { broker, offset, acks }: { broker: BrokerId; offset: number; acks: string },
): string {
  const leader = later.at(-1)?.after.view.partition.leader ?? broker;
  const truncation = later.findLast(
    ({ event }) => event.type === 'LogTruncated' && event.broker === leader && event.to <= offset,
  )?.event;
  const hadCopy = truncation?.type === 'LogTruncated' && truncation.from > offset;
  if (hadCopy && (acks === 'all' || leader === broker))
    return (truncation.cause === 'lostLog' ? t().lostItsCopy : t().truncatedItsCopy)(leader);
  const election = later.findLast(({ kind }) => kind === 'election')?.event;
  if (election?.type === 'PartitionChanged' && election.election === 'unclean')
    return t().wonUnclean(leader);
  const replacement = later.find(({ kind }) => kind === 'election' || kind === 'leaderless');
  return (
    (acks !== 'all' && replacement && absenceOf(replacement, broker)) || t().ledWithout(leader)
  );
}

/** The clause that says why the controller replaced the leader `id`, such as a crash; null if no fault explains it. */
function absenceOf({ after: { view }, event }: KeyEvent, id: BrokerId): string | null {
  const broker = brokerOf(view, id);
  const cause = event.type === 'PartitionChanged' ? event.cause : null;
  if (broker === undefined || cause === null || cause.endsWith('Election')) return null;
  if (isReplicaOffline(broker)) return t().lostDisk(id);
  if (broker.state === 'stopped' || cause === 'shutdown') return t().stopped(id);
  if (broker.state === 'crashed') return t().crashed(id);
  if (broker.state === 'paused') return t().wasPaused(id);
  return isCutOff(view, id) ? t().wasCutOff(id) : null;
}

function isCutOff(view: ClusterView, broker: BrokerId): boolean {
  return isBlocked(view, broker, 'controller') || isBlocked(view, 'controller', broker);
}

export const tellDuplicate: Teller = (track, keyEvent) => {
  const { event, after } = keyEvent;
  const producer = after.view.clients?.producers.find(
    ({ name }) => 'client' in event && name === event.client,
  );
  const isIdempotent = producer?.settings['enable.idempotence'] === true;
  const { headline, reasons } = modelTelling(track, keyEvent);
  const isReordered = 'copies' in event && event.copies === 1;
  const plain = isReordered ? t().retryOvertaken : t().notIdempotent;
  return {
    headline,
    reasons: [isIdempotent ? t().sequenceUnknown : plain, ...reasons],
  };
};
