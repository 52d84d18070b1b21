/** Why an acknowledged record is not in the leader's log: who had it, and what became of each copy. */
import type { BrokerId, FrameIndex } from '../../core/ids';
import { slice } from '../../core/vector';
import { brokerOf } from '../../core/view';
import type { Frame } from '../frame';
import type { TrackHandle } from '../track-handle';
import { electionOf } from './cluster-changes';
import { concerns, faultCause, lastFault, type FaultAt } from './faults';
import {
  acknowledgedCause,
  holdersOf,
  lastAcknowledgement,
  lastAppend,
  recordOf,
  type Acknowledgement,
  type FollowedRecord,
} from './record';
import { findAll, findLast, type FrameOf } from './search';
import type { Cause } from './types';

type Append = FrameOf<'RecordsAppended'>;

/** A crash this soon after an append counts as the reason why nobody fetched it, whatever came before. */
const AT_ONCE_MS = 1_000;

/** The first record that is lost at a frame where the count of losses rose. */
export function lostRecordAt(track: TrackHandle, at: FrameIndex): FollowedRecord | null {
  const { event, before, after } = track.frame(at);
  if (event.type === 'RecordsLost') {
    const isLost = (ack: FrameOf<'RecordAcknowledged'>): boolean =>
      ack.event.client === event.client && ack.event.value === event.values[0];
    const ack = findLast(track, { to: at }, ['RecordAcknowledged'], isLost);
    return ack === null ? null : recordOf(ack.event);
  }
  const earlier = slice(before.history.produceRequests.promises);
  const lost = slice(after.history.produceRequests.promises).find(
    ({ status }, index) => status === 'lost' && earlier[index]?.status !== 'lost',
  );
  return lost === undefined
    ? null
    : { id: { request: lost.request }, value: lost.values[0] ?? null };
}

/** The causes of a loss that was noticed at frame `at`, most important first. Copies are followed up to `upTo`. */
export function lossCauses(
  track: TrackHandle,
  { id }: FollowedRecord,
  { at, upTo }: { at: FrameIndex; upTo: FrameIndex },
): readonly Cause[] {
  const ack = lastAcknowledgement(track, at, id);
  const append = lastAppend(track, at, id);
  const acknowledged = ack === null ? [] : [acknowledgedCause(track, ack, append)];
  if (append === null) {
    return [
      ...acknowledged,
      // With a response, the append is just further back than the search goes.
      ...(ack?.event.acks === '0' ? [whyNeverStored(track, ack, at)] : []),
      ...faultCause(
        track,
        (ack && pauseOf(track, ack.event.broker, ack)) ?? lastFault(track, { to: at }),
      ),
    ];
  }
  const gone = copiesGone(track, append, upTo);
  const destroyed = gone.filter(({ how }) => how !== 'truncated');
  const election = electionWithout(track, append, at);
  const isExplained = destroyed.some(({ brokers }) => brokers.includes(append.event.broker));
  return [
    ...acknowledged,
    ...destroyed,
    ...(election === null ? [] : [election]),
    ...(isExplained || election === null ? [] : leaderFault(track, append, election)),
    ...(election === null ? [] : successorsPause(track, append, election.broker)),
    ...gone.filter(({ how }) => how === 'truncated'),
  ];
}

/** The pause that a broker is in at a frame. */
function pauseOf(track: TrackHandle, broker: BrokerId, { index, after }: Frame): FaultAt | null {
  if (brokerOf(after.view, broker)?.state !== 'paused') return null;
  return lastFault(
    track,
    { to: index },
    ({ fault }) => fault.of === 'pause' && fault.node === broker,
  );
}

/** A pause that kept the next leader from fetching the record. */
function successorsPause(track: TrackHandle, append: Append, broker: BrokerId): readonly Cause[] {
  const pause = pauseOf(track, broker, append);
  return pause === null
    ? []
    : [{ kind: 'fault', ...pause, unfetched: { by: broker, wasFirst: true } }];
}

/** What became of a request with acks=0 that no broker appended. */
function whyNeverStored(track: TrackHandle, ack: Acknowledgement, at: FrameIndex): Cause {
  const { broker } = ack.event;
  const value = recordOf(ack.event)?.value;
  const rejection = findLast(
    track,
    { from: ack.index, to: at },
    ['ProduceRejected'],
    ({ event }) => event.broker === broker && event.acks === '0' && event.values[0] === value,
  );
  return rejection === null
    ? { kind: 'neverStored', frame: at }
    : { kind: 'rejectedUnseen', frame: rejection.index, broker, error: rejection.event.error };
}

/** One cause for each way in which copies disappeared. */
function copiesGone(track: TrackHandle, append: Append, upTo: FrameIndex) {
  const { batch } = append.event;
  const kinds = ['LogTruncated', 'NodeChanged', 'ReplicaDeleted'] as const;
  const ends = findAll(track, { from: append.index, to: upTo }, kinds).flatMap((frame) => {
    const left = holdersOf(frame.after.view, batch);
    return holdersOf(frame.before.view, batch)
      .filter((broker) => !left.includes(broker))
      .map((broker) => ({ broker, frame: frame.index, how: howOf(track, frame) }));
  });
  return (['disk', 'unflushed', 'truncated'] as const).flatMap((how) => {
    const own = ends.filter((end) => end.how === how);
    const brokers = [...new Set(own.map(({ broker }) => broker))].sort((one, other) => one - other);
    const frame = own.at(-1)?.frame;
    return frame === undefined ? [] : [{ kind: 'copiesGone', frame, how, brokers } as const];
  });
}

function howOf({ commands }: TrackHandle, { step }: Frame): 'disk' | 'unflushed' | 'truncated' {
  const type = commands[step - 1]?.type;
  if (type === 'loseLog') return 'disk';
  return type === 'crash' || type === 'failZone' ? 'unflushed' : 'truncated';
}

/** The election of the leader that lacks the record. A deposed leader can append after it. */
function electionWithout(track: TrackHandle, append: Append, at: FrameIndex) {
  const frame = findLast(
    track,
    { to: at },
    ['PartitionChanged', 'LeaderElected'],
    ({ before, after }) =>
      after.view.partition.leader !== null &&
      after.view.partition.leader !== before.view.partition.leader,
  );
  const { leader = null, leaderEpoch = 0 } = frame?.after.view.partition ?? {};
  if (frame === null || leader === null || leaderEpoch <= append.event.batch.leaderEpoch)
    return null;
  return {
    kind: 'electedWithout',
    frame: frame.index,
    broker: leader,
    election: electionOf(frame.event),
  } as const;
}

/** The fault that took the record's leader away. */
function leaderFault(
  track: TrackHandle,
  append: Append,
  election: { frame: FrameIndex; broker: BrokerId },
): readonly Cause[] {
  const { broker, batch, acks } = append.event;
  const { nowMs } = track.rows;
  const hits = ({ fault }: FaultAt): boolean => concerns(fault, broker);
  const isSoon = (found: FaultAt): boolean =>
    hits(found) && (nowMs[found.frame] ?? 0) - append.after.view.nowMs <= AT_ONCE_MS;
  const range = { to: election.frame };
  const soon = acks === 'all' ? null : lastFault(track, range, isSoon);
  if (soon === null) return faultCause(track, lastFault(track, range, hits), election.frame);
  const others = holdersOf(
    track.frame(Math.max(election.frame, append.index)).after.view,
    batch,
  ).filter((holder) => holder !== broker);
  const by = others.length === 0 ? 'any' : election.broker;
  return [{ kind: 'fault', ...soon, unfetched: { by, wasFirst: soon.frame < append.index } }];
}
