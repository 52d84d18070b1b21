import { linkOf } from '#sim/core/view';
import kafkaFollower from '#texts/kafka-follower';
import t from '#texts/kafka-why';
import type { BrokerId, Offset } from '#base/ids';
import { isPaused } from '../rules/clock';
import { registrationOf } from '../metadata-image';
import {
  brokerState,
  replicaState,
  type BrokerState,
  type Fetcher,
  type KafkaState,
  type ReplicaState,
} from '../state';
import diskWhy from '#texts/disk-why';
import { haltNote, offlineNote, slowIoNote, throttleNote } from './disks';
import { untilMs, untilTimer } from './words';
import { messagesIn } from '../in-flight';

/** Why a process does nothing, or null where it runs. */
export function idleNote(broker: BrokerState): string | null {
  const { brokerId, process, lifecycle, brokerEpoch } = broker;
  if (process === 'crashed') return haltNote(broker) ?? t().isDown(brokerId);
  if (process === 'stopped') return t().hasStopped(brokerId);
  if (process === 'paused') return t().isPaused(brokerId);
  if (lifecycle === 'starting' && brokerEpoch < 0) {
    return t().isStarting(brokerId);
  }
  if (lifecycle === 'starting') return t().isStillFenced(brokerId);
  if (lifecycle === 'recovery') return t().waitsForUnfencing(brokerId);
  if (lifecycle === 'pendingShutdown') return t().brokerStopping(brokerId);
  return null;
}

/** What becomes of a broker's session, where it is silent: null where it is fenced already or heard. */
export function sessionNote(state: KafkaState, broker: BrokerState): string | null {
  const { controller, settings, nowMs } = state;
  const { brokerId } = broker;
  const registration = registrationOf(controller.image, brokerId);
  if (registration === undefined) return t().brokerNotRegistered(brokerId);
  if (registration.fenced) return t().hasFenced(brokerId);
  if (broker.process === 'running' && broker.lifecycle === 'running') return null;
  const session = controller.sessions.find((known) => known.brokerId === brokerId);
  if (session === undefined) return null;
  if (controller.process !== 'running') return t().sessionUnwatched;
  const endMs = session.contactMs + settings.brokerSessionTimeoutMs;
  return t().sessionEnds(untilMs(endMs, nowMs));
}

/** Where a follower's log does not end where the leader's view of the follower has it (-1: not at all): one note, else none. */
export function followerStateNotes(
  { brokerId, disk }: ReplicaState,
  booked: Offset,
): readonly string[] {
  const { endOffset } = disk.log;
  return booked < 0 || booked === endOffset
    ? []
    : [kafkaFollower().leaderViewDiffers(brokerId, booked, endOffset)];
}

/** What a follower's fetching waits for, as one sentence. */
export function fetchNote(state: KafkaState, follower: ReplicaState, leaderId: BrokerId): string {
  const { brokerId, fetcher } = follower;
  const broker = brokerState(state, brokerId);
  const { process, lifecycle } = broker;
  if (process === 'crashed' || process === 'stopped') {
    return haltNote(broker) ?? t().downNoFetch(brokerId);
  }
  const offline = offlineNote(state, brokerId);
  if (offline !== null) return offline;
  if (process === 'paused') return t().pausedNoFetch(brokerId);
  if (follower.leading !== null) {
    return t().zombieNoFetch(brokerId, follower.leaderEpoch);
  }
  if (fetcher === null) {
    return lifecycle === 'pendingShutdown'
      ? t().stoppingNoFetch(brokerId)
      : t().leaderlessNoFetch(brokerId);
  }
  if (fetcher.leader !== leaderId) return t().fetchesFromOther(brokerId, fetcher.leader);
  if (fetcher.isDropped) return diskWhy().partitionFailed(brokerId);
  if (fetcher.failed) return t().stoppedFetching(brokerId);
  return (
    slowIoNote(state, brokerId, leaderId) ??
    (linkNote(state, brokerId, leaderId) === null
      ? throttleNote(state, brokerId, leaderId)
      : null) ??
    requestNote(state, brokerId, fetcher)
  );
}

/** Where the request of a fetcher that is at work is, or when it is sent. */
function requestNote(state: KafkaState, brokerId: BrokerId, fetcher: Fetcher): string {
  const { nowMs } = state;
  const { leader: leaderId } = fetcher;
  if (fetcher.inFlight === null) {
    const due = fetcher.dueMs ?? nowMs;
    if (due <= nowMs) return t().fetchesNow(brokerId);
    return t().backsOff(brokerId, untilMs(due, nowMs));
  }
  const { id } = fetcher.inFlight;
  const parked = replicaState(state, leaderId).leading?.parked ?? [];
  const mine = parked.find(({ request }) => request.id === id);
  if (mine !== undefined) {
    return t().fetchParked(untilTimer(brokerState(state, leaderId), mine.deadlineMs, nowMs));
  }
  return linkNote(state, brokerId, leaderId) ?? underWayNote(state, fetcher.inFlight);
}

/** A fetch that is neither parked nor answered: the link that is in its way, or null. */
function linkNote(state: KafkaState, brokerId: BrokerId, leaderId: BrokerId): string | null {
  for (const [from, to] of [
    [brokerId, leaderId],
    [leaderId, brokerId],
  ] as const) {
    const link = linkOf(state, from, to);
    if (link !== undefined && link.state !== 'open') {
      return link.state === 'cut' ? t().linkDisconnected(from, to) : t().linkHeld(from, to);
    }
  }
  return null;
}

/** Where a fetch or its answer is while the links are open. */
function underWayNote(state: KafkaState, { id, sentMs }: NonNullable<Fetcher['inFlight']>): string {
  const message = messagesIn(state.inFlight).find(
    ({ content }) =>
      'request' in content && typeof content.request === 'object' && content.request.id === id,
  );
  if (message === undefined)
    return t().fetchLost(untilMs(sentMs + state.settings.replicaSocketTimeoutMs, state.nowMs));
  if (message.dueMs === null) return t().fetchHeld;
  return isPaused(state, message.to) ? t().fetchAtPaused : t().fetchInFlight;
}
