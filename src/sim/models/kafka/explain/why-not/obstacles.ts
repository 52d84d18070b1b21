/** The faults and delays that can be in the way of anything. Each function gives the first that it finds, or null. */
import { linkOf } from '#sim/core/view';
import type { BrokerId, EndPoint } from '#base/ids';
import type { WhyNot } from '#sim/core/why-not';
import { nodeNamed, roundedDuration } from '#base/i18n/words';
import { zoneName } from '#base/i18n/zone-name';
import { missingBefore } from '../../clients/network/order';
import { messagesIn } from '../../in-flight';
import t from '#texts/kafka-why-not';
import type { Message } from '../../protocol';
import {
  brokerState,
  isAlive,
  replicaState,
  type BrokerState,
  type KafkaState,
  type ReplicaState,
} from '../../state';
import diskWhyNot from '#texts/disk-why-not';
import { lacksQuorum } from '#sim/core/zone-view';
import { sideOf, zoneOf } from '../../zones/topology';
import { hasOfflineReplica } from '../../disks/effects';
import { topologyView } from '../../zones/view';
import {
  failedPartition,
  logDirObstacle,
  slowIoObstacle,
  slowReplica,
  throttleObstacle,
} from './disks';

/** `subject` is the broker with which the reason begins, so that the rest of the sentence can call it "it". */
export interface Obstacle extends WhyNot {
  readonly subject?: EndPoint;
}

export function act(reason: string, remedy: string): WhyNot {
  return { reason, remedy, needs: 'action' };
}

export function wait(reason: string, remedy = t().letClockRun): WhyNot {
  return { reason, remedy, needs: 'time' };
}

export function tooLate(reason: string, remedy: string): WhyNot {
  return { reason, remedy, needs: 'newAttempt' };
}

export function about(subject: EndPoint, obstacle: WhyNot): Obstacle {
  return { ...obstacle, subject };
}

/** An obstacle, with what follows from it. */
export function so(found: WhyNot, effect: string): WhyNot {
  const { reason, obstacle = reason, holdUp, remedy, needs } = found;
  return { reason: t().so(reason, effect), obstacle, ...(holdUp && { holdUp }), remedy, needs };
}

/** The same for an effect on one broker. */
export function soFor(
  broker: BrokerId,
  obstacle: Obstacle,
  effect: (who: string) => string,
): WhyNot {
  return so(obstacle, effect(obstacle.subject === broker ? t().it : nodeNamed(broker)));
}

export function processObstacle(state: KafkaState, broker: BrokerState): Obstacle | null {
  const { brokerId: id, process, lifecycle } = broker;
  const disk = isAlive(broker) ? null : logDirObstacle(state, broker);
  if (disk !== null) return disk;
  if (process === 'crashed') return about(id, act(t().hasCrashed(id), t().restart(id)));
  if (process === 'stopped') return about(id, act(t().hasShutDown(id), t().restart(id)));
  if (process === 'paused') return about(id, act(t().isPaused(id), t().resume(id)));
  if (lifecycle !== 'pendingShutdown') return null;
  // A controlled shutdown waits for the controller.
  return about(id, { ...(sessionObstacle(state, id) ?? wait('')), reason: t().isShuttingDown(id) });
}

export function isBlocked(state: KafkaState, from: EndPoint, to: EndPoint): boolean {
  return (linkOf(state, from, to)?.state ?? 'open') !== 'open';
}

/** A link that is disconnected or holds messages, in either direction. */
export function linkObstacle(state: KafkaState, one: EndPoint, other: EndPoint): Obstacle | null {
  const states = [linkOf(state, one, other)?.state, linkOf(state, other, one)?.state];
  if (!states.includes('cut') && !states.includes('held')) return null;
  const zone = [one, other]
    .map((end) => (typeof end === 'number' ? zoneOf(state, end) : null))
    .find((name) => sideOf(state, name) !== null);
  // No command for a link undoes a zone partition.
  if (linkOf(state, one, other)?.byZone === true && typeof zone === 'string')
    return act(t().zoneDisconnected(zoneName(zone)), t().reconnectZone(zoneName(zone)));
  // Restoring the end with more faults also repairs an isolation.
  const faultsOf = (end: EndPoint): number =>
    end === 'client' ? 0 : state.links.filter(({ from, to }) => from === end || to === end).length;
  const remedy = t().restoreLinks(nodeNamed(faultsOf(other) > faultsOf(one) ? other : one));
  const ends = [endNamed(one), endNamed(other)] as const;
  return states.includes('cut')
    ? about(one, act(t().isDisconnected(...ends), remedy))
    : act(t().linkHolds(...ends), remedy);
}

function endNamed(end: EndPoint): string {
  return end === 'client' ? t().theProducer : nodeNamed(end);
}

export function controllerObstacle(state: KafkaState): Obstacle | null {
  const { process } = state.controller;
  if (lacksQuorum(topologyView(state))) return act(t().noQuorum, t().restoreQuorum);
  if (process === 'crashed') return act(t().controllerCrashed, t().restartController);
  return process === 'paused' ? act(t().controllerPaused, t().resumeController) : null;
}

/** An obstacle that a new ISR or leader would remove, and that therefore lasts while the controller is away. */
export function withController(state: KafkaState, found: WhyNot): WhyNot {
  const controller = controllerObstacle(state)?.reason;
  const { reason, obstacle = reason } = found;
  if (controller === undefined || obstacle.includes(controller)) return found;
  return { ...found, obstacle: t().cannotChange(obstacle, controller) };
}

/** What keeps a broker and the controller from talking. */
export function sessionObstacle(state: KafkaState, broker: BrokerId): Obstacle | null {
  return controllerObstacle(state) ?? linkObstacle(state, broker, 'controller');
}

/** What keeps the registered leader from acting as one. */
export function leaderObstacle(state: KafkaState, leader: BrokerState): Obstacle | null {
  const { brokerId, process } = leader;
  if (process === 'paused')
    return withController(state, act(t().leaderPaused(brokerId), t().resume(brokerId)));
  if (process !== 'running') {
    const controller = controllerObstacle(state);
    return controller === null
      ? wait(t().leaderDown(brokerId), t().awaitElection)
      : { ...controller, reason: t().and(t().leaderDown(brokerId), controller.reason) };
  }
  if (replicaState(state, brokerId).leading !== null) return null;
  if (hasOfflineReplica(state, brokerId)) {
    const reason = diskWhyNot().leaderOffline(brokerId);
    const session = sessionObstacle(state, brokerId);
    return session === null
      ? wait(reason, t().awaitElection)
      : { ...session, reason: t().and(reason, session.reason) };
  }
  const isStarting = leader.lifecycle === 'starting' || leader.lifecycle === 'recovery';
  const unaware = isStarting ? t().leaderRestarts : t().leaderUnaware;
  return sessionObstacle(state, brokerId) ?? wait(unaware(brokerId));
}

/** A fault that keeps a follower from fetching, until someone repairs it. */
export function fetchFault(
  state: KafkaState,
  follower: BrokerId,
  leader: BrokerId,
): Obstacle | null {
  const broker = brokerState(state, follower);
  // A broker goes on fetching while its controlled shutdown is pending.
  const stop = broker.process === 'running' ? null : processObstacle(state, broker);
  return (
    stop ??
    logDirObstacle(state, broker) ??
    failedFetcher(state, follower) ??
    linkObstacle(state, follower, leader)
  );
}

/** The remedy is a controlled shutdown, which needs the controller. */
function failedFetcher(state: KafkaState, follower: BrokerId): Obstacle | null {
  const failed = failedPartition(state, follower);
  const session = failed === null ? null : sessionObstacle(state, follower);
  if (failed === null || session === null) return failed;
  return { ...session, reason: t().and(failed.reason, session.reason) };
}

/** A link that keeps the producer's records from a leader. */
export function producerObstacle(state: KafkaState, leader: BrokerId): WhyNot | null {
  const link = isBlocked(state, 'client', leader) ? linkObstacle(state, 'client', leader) : null;
  return link === null ? null : so(link, t().nothingAppended);
}

/**
 * A client's request that is neither in flight nor waiting at a broker. It is lost, unless a broker is handling it in this instant.
 * One that an earlier message keeps back (PC-17) gets no response either.
 */
export function lostRequest(state: KafkaState, request: number | null | undefined): WhyNot | null {
  if (request === null || request === undefined) return null;
  const messages = messagesIn(state.inFlight);
  const own = messages.find(({ content }) => 'request' in content && content.request === request);
  if (own !== undefined) return orderObstacle(state, own);
  const { busySockets = [], parkedFetches = [] } = state.clients ?? {};
  const known = [
    ...parkedFetches.map(({ content }) => content),
    ...busySockets.flatMap((socket) => [
      socket,
      ...socket.unread.flat().map(({ content }) => content),
    ]),
  ];
  if (known.some((one) => 'request' in one && one.request === request)) return null;
  return wait(t().noResponseInFlight, t().awaitRequestTimeout);
}

function orderObstacle(state: KafkaState, message: Message): WhyNot | null {
  if (missingBefore(state, message)?.isLost === true)
    return wait(t().behindLostMessage, t().awaitRequestTimeout);
  return message.behind === undefined ? null : wait(t().behindLateMessage);
}

/** Such a fault, or anything else that holds up a follower's fetches. */
export function fetchObstacle(
  state: KafkaState,
  follower: BrokerId,
  leader: BrokerId,
): Obstacle | null {
  const fault = fetchFault(state, follower, leader);
  if (fault !== null) return fault;
  const replica = replicaState(state, follower);
  const { fetcher } = replica;
  if (fetcher?.leader !== leader || fetcher.failed) {
    const isStarting = brokerState(state, follower).lifecycle !== 'running';
    return (
      sessionObstacle(state, follower) ??
      about(
        follower,
        wait(isStarting ? t().isStarting(follower) : t().missesLeader(follower, leader)),
      )
    );
  }
  return (
    slowIoObstacle(state, follower, leader) ??
    stuckFetch(state, replica, leader) ??
    throttleObstacle(state, follower, leader) ??
    slowReplica(state, follower, leader) ??
    slowLink(state, follower, leader)
  );
}

function stuckFetch(state: KafkaState, follower: ReplicaState, leader: BrokerId): Obstacle | null {
  const sent = follower.fetcher?.inFlight ?? null;
  const parked = replicaState(state, leader).leading?.parked ?? [];
  if (sent === null || parked.some(({ request }) => request.id === sent.id)) return null;
  const message = messagesIn(state.inFlight).find(
    ({ content }) =>
      'request' in content && typeof content.request === 'object' && content.request.id === sent.id,
  );
  if (message?.dueMs === null)
    return act(t().fetchHeld(follower.brokerId), t().deliverFetch(follower.brokerId));
  if (message !== undefined) return null;
  const leftMs = sent.sentMs + state.settings.replicaSocketTimeoutMs - state.nowMs;
  const remedy = t().awaitFetchTimeout(roundedDuration(Math.max(0, leftMs)));
  return about(follower.brokerId, wait(t().fetchLost(follower.brokerId), remedy));
}

function slowLink(state: KafkaState, follower: BrokerId, leader: BrokerId): Obstacle | null {
  const delayMs = Math.max(
    linkOf(state, follower, leader)?.delayMs ?? 0,
    linkOf(state, leader, follower)?.delayMs ?? 0,
  );
  if (delayMs <= state.settings.linkMs) return null;
  return wait(t().slowLink(follower, roundedDuration(delayMs)), t().awaitOrRemoveDelay);
}
