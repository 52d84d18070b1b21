// Runs a cluster from one point to the next, until it has settled.

import { linkOf } from '#sim/core/view';
import type { Ms } from '#base/ids';
import { registrationOf } from '#sim/models/kafka/metadata-image';
import {
  brokerState,
  isAlive,
  replicaState,
  type BrokerState,
  type KafkaState,
  type ReplicaState,
} from '#sim/models/kafka/state';
import type { Cluster } from './cluster';
import { partitionOf } from '#sim/models/kafka/topics/scope';

/**
 * A cluster has settled when it has shown nothing new for this long. The slowest reaction is an ISR shrink, which takes
 * up to 1.5 times replica.lag.time.max.ms.
 */
export const QUIET_MS = 46_000;
/** If only the producer is still trying, a few of its longest back-offs are enough. */
const RETRY_QUIET_MS = 3_000;
/** A write that leaves this long before a handover reaches the old leader in its last 3 ms. */
const HANDOVER_LEAD_MS = { from: 5, to: 3 };

/**
 * `event`: something happened. `handover`: nothing happened, but a leader is about to learn that it was replaced.
 * `settled`: nothing new will happen by itself.
 */
export type Stop = 'event' | 'handover' | 'settled';

/** Runs to the next stop. `newsMs` is when the run last reached a state that it had not been in before. */
export function runToNextStop(cluster: Cluster, newsMs: Ms): Stop {
  const { events, state: before } = cluster;
  const leadMs = nextHandoverLeadMs(cluster.state);
  const untilMs = leadMs ?? Math.max(cluster.state.nowMs, newsMs + QUIET_MS);
  for (;;) {
    const { nowMs } = cluster.state;
    if (!cluster.step(untilMs)) return leadMs === null ? 'settled' : 'handover';
    if (cluster.events !== events) return 'event';
    if (cluster.state.nowMs !== nowMs && isAtRest(cluster.state, newsMs)) {
      // A broker learns without an event that it is unfenced, and a rolling restart goes on only from there.
      return before.brokers.some(({ lifecycle }) => lifecycle === 'recovery') ? 'event' : 'settled';
    }
  }
}

/** The ms until a leader learns that it was replaced, if that is about to happen. Otherwise null. */
export function handoverCountdownMs(state: KafkaState): Ms | null {
  const leftMs = (handoverMs(state) ?? Infinity) - state.nowMs;
  return leftMs <= HANDOVER_LEAD_MS.from ? leftMs : null;
}

function nextHandoverLeadMs(state: KafkaState): Ms | null {
  const dueMs = handoverMs(state);
  if (dueMs === null) return null;
  const nextMs = Math.max(state.nowMs + 1, dueMs - HANDOVER_LEAD_MS.from);
  return nextMs <= dueMs - HANDOVER_LEAD_MS.to ? nextMs : null;
}

function handoverMs(state: KafkaState): Ms | null {
  for (const { to, messages } of state.inFlight) {
    const message = messages.summary?.next;
    if (message?.content.kind !== 'Metadata' || typeof to !== 'number') continue;
    const isDeposed = partitionOf(state, message.content.image)?.leader !== to;
    if (isDeposed && replicaState(state, to).leading !== null) return message.dueMs;
  }
  return null;
}

/** Whether nothing is left to do, so that waiting for {@link QUIET_MS} can be skipped. When in doubt, it says no. */
function isAtRest(state: KafkaState, newsMs: Ms): boolean {
  const { controller, brokers, clients, nowMs } = state;
  if (clients?.tallies[0]?.pending !== 0 && nowMs - newsMs < RETRY_QUIET_MS) return false;
  if (controller.process !== 'running' || clients?.unconfirmed.length !== 0) return false;
  for (const broker of brokers) if (!agreesWithController(state, broker)) return false;
  const leader = partitionOf(state)?.leader ?? null;
  return leader === null || isReplicated(state, replicaState(state, leader));
}

function agreesWithController(state: KafkaState, broker: BrokerState): boolean {
  const { image } = state.controller;
  const isFenced = registrationOf(image, broker.brokerId)?.fenced;
  if (!isAlive(broker)) return isFenced === true;
  return (
    isFenced === false &&
    broker.lifecycle === 'running' &&
    broker.image.offset === image.offset &&
    replicaState(state, broker.brokerId).alter === null &&
    linkOf(state, broker.brokerId, 'controller') === undefined
  );
}

/** Whether every follower that reaches the leader is in the ISR with the leader's log, and no other is due to leave it. */
function isReplicated(
  state: KafkaState,
  { leading, brokerId, disk, highWatermark }: ReplicaState,
): boolean {
  if (leading === null || leading.proposal !== null || leading.waiters.size > 0) return false;
  return leading.remotes.every((remote) => {
    const follower = brokerState(state, remote.brokerId);
    const isInIsr = leading.isr.includes(remote.brokerId);
    const isCaughtUp = remote.logEndOffset === disk.log.endOffset;
    if (!isAlive(follower) || linkOf(state, remote.brokerId, brokerId) !== undefined) {
      return !isInIsr || isCaughtUp;
    }
    const knowsHighWatermark = replicaState(state, remote.brokerId).highWatermark === highWatermark;
    return isInIsr && isCaughtUp && knowsHighWatermark;
  });
}
