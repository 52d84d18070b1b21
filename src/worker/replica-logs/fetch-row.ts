import type { EventType } from '#core/event';
import type { FrameIndex } from '#core/ids';
import { brokerOf } from '#core/view';
import type { Rows } from '#engine/rows';
import type { TrackHandle } from '#engine/track-handle';
import type { FetchRow } from '../protocol';
import { replicaBrokers, replicaState } from './replica-states';

/** The events of a fetch, and the two effects that a fetch can have in a frame of their own. */
const KINDS: Partial<Record<EventType, FetchRow['kind']>> = {
  FollowerProgressed: 'request',
  FetchAnswered: 'response',
  FollowerFetched: 'append',
  FollowerHighWatermarkMoved: 'learn',
  FetchFailed: 'failure',
  FetchRejected: 'failure',
  LogTruncated: 'truncation',
  HighWatermarkAdvanced: 'commit',
};

/** A fetch that changes nothing has frames only in a run that shows background traffic. Its last one gets a row. */
const BACKGROUND_KINDS: Partial<Record<string, FetchRow['kind']>> = {
  fetchedNothing: 'empty',
  fetchFailedAgain: 'failure',
};

/** Undefined for a frame that has no row in the table of fetches. */
export function fetchKindAt(
  { kinds, changes }: Rows,
  frame: FrameIndex,
): FetchRow['kind'] | undefined {
  const type = kinds[frame];
  return type === 'Routine' ? BACKGROUND_KINDS[changes[frame] ?? ''] : type && KINDS[type];
}

export function fetchRowAt(track: TrackHandle, frame: FrameIndex): FetchRow {
  const { event, after } = track.frame(frame);
  const { view } = after;
  const isEmpty = event.type === 'FollowerFetched' && event.batches.length === 0;
  const kind = isEmpty ? 'empty' : (fetchKindAt(track.rows, frame) ?? 'empty');
  const brokerId = track.rows.subjects[frame] ?? view.partition.leader;
  // A deposed leader serves fetches too, from its own view of the followers.
  const named = kind === 'commit' ? brokerId : 'leader' in event ? event.leader : null;
  const followers = brokerOf(view, named ?? view.partition.leader)?.internals?.followers ?? [];
  const replicas = replicaBrokers(view).map((broker) => {
    const remote = followers.find((follower) => follower.brokerId === broker.brokerId);
    return {
      ...replicaState(view, broker),
      ...(remote && { remoteLogEndOffset: remote.logEndOffset }),
    };
  });
  return { frame, kind, brokerId, replicas };
}
