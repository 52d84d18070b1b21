// What can still happen after a run's last fault, when only writes and repairs are left. The search leaves out what
// cannot change a verdict. No argument assumes that an ISR or ELR member has a record, because that is what the search
// tests: the logs themselves are read. When in doubt, each function says no.
//
// These arguments do not apply with acks=0, or to Kafka 4.0 with ELR. Brokers are not treated as interchangeable,
// because their metadata delays and their rank in elections differ. reductions.test.ts compares the verdicts with
// those of the plain search.

import { linkOf } from '#sim/core/view';
import { itemsOf } from '#sim/core/summary-list';
import { registrationOf } from '#sim/models/kafka/metadata-image';
import type { Message } from '#sim/models/kafka/protocol';
import {
  isAlive,
  replicasOf,
  replicaState,
  type BrokerState,
  type KafkaState,
  type ReplicaState,
} from '#sim/models/kafka/state';
import { fetcherStatus } from './fingerprint';
import { acknowledgedValues, holds, producerOf, waitingSinceMs } from './records';
import { partitionOf, topicConfigOf } from '#sim/models/kafka/topics/scope';

/**
 * Whether every further acknowledgement comes from the final leader: the broker that leads when the run ends.
 *
 * 1. The controller replaces an active leader only if it is fenced, shuts down or registers again. The search
 *    does not look for what the periodic preferred election could change, which is first due after five minutes.
 * 2. Without another fault, none of that happens to a live broker that keeps its session. So the current leader is
 *    final if it is alive, and otherwise the next live broker to be elected is.
 * 3. No broker leads in an older epoch or is about to, and no former leader's acknowledgement is in flight.
 *
 * A leader acknowledges only what is in its log, and never truncates. A record that is not yet acknowledged can
 * therefore not be lost. It cannot cause another's loss either, as no leader appends it before the last election.
 */
export function onlyFinalLeaderAcknowledges(state: KafkaState): boolean {
  if (producerOf(state).settings.acks === '0') return false;
  const { eligibleLeaderReplicas, lastKnownLeaderAlive } = state.settings.behaviour;
  // Such a controller can elect a broker that is not active.
  if (eligibleLeaderReplicas && !lastKnownLeaderAlive) return false;
  const epoch = partitionOf(state)?.leaderEpoch;
  if (state.brokers.some((broker) => isAlive(broker) && !keepsSession(state, broker))) return false;
  if (
    replicasOf(state).some(({ leading, leaderEpoch }) => leading !== null && leaderEpoch !== epoch)
  )
    return false;
  return !isInFlight(state, ({ from, to, content }) => {
    if (content.kind === 'Metadata') {
      const partition = partitionOf(state, content.image);
      return partition?.leader === to && partition.leaderEpoch !== epoch;
    }
    const isAcknowledgement = content.kind === 'ProduceReply' && content.error === null;
    return isAcknowledgement && from !== actingLeader(state)?.brokerId;
  });
}

/** Whether no continuation loses a record: whichever broker is the final leader, it has all that are acknowledged. */
export function cannotLose(state: KafkaState): boolean {
  if (!onlyFinalLeaderAcknowledges(state)) return false;
  const values = acknowledgedValues(state);
  if (values.length === 0) return true;
  const holdsAll = (replica: ReplicaState): boolean =>
    values.every((value) => holds(replica, value));
  const leader = actingLeader(state);
  if (leader !== undefined) return holdsAll(leader);
  return replicasOf(state).every(
    (replica) =>
      !mayBeElected(state, replica) || (holdsAll(replica) && !mayTruncate(state, replica)),
  );
}

/**
 * While no broker leads: a clean election chooses from the ISR, the ELR and the last known leader (EL-3). Brokers move
 * among these, but another one is added only by a leader's AlterPartition request.
 */
function mayBeElected(state: KafkaState, { brokerId }: ReplicaState): boolean {
  const partition = partitionOf(state);
  if (topicConfigOf(state).uncleanLeaderElection || partition === null) return true;
  const { isr, elr, lastKnownLeader } = partition;
  if (isr.includes(brokerId) || elr.includes(brokerId) || lastKnownLeader === brokerId) return true;
  return isInFlight(
    state,
    ({ content }) =>
      content.kind === 'AlterPartition' &&
      content.isr.some((member) => member.brokerId === brokerId),
  );
}

/** While no broker leads: a follower truncates only for lack of leader epochs (BF-4), or on a former leader's response. */
function mayTruncate(state: KafkaState, { brokerId, disk }: ReplicaState): boolean {
  if (state.settings.behaviour.truncateByHighWatermark || disk.epochs.length === 0) return true;
  return isInFlight(
    state,
    ({ to, content }) =>
      to === brokerId &&
      (content.kind === 'ListOffsetsReply' ||
        (content.kind === 'FetchReply' && content.reply.diverging !== null)),
  );
}

/**
 * Whether no further write waits for more than a few back-offs, given that the leader is final. A longer wait needs an
 * ISR that is too small, or a member that does not fetch. Here the ISR is large enough, every member fetches, and
 * another broker can join only by fetching too. Without a fault, a broker that fetches keeps doing so.
 */
export function cannotPause(state: KafkaState): boolean {
  const leader = actingLeader(state);
  const { process } = state.controller;
  if (!leader?.leading || process !== 'running' || state.links.length > 0) return false;
  const { isr, proposal, parked } = leader.leading;
  if (proposal !== null || leader.partitionEpoch !== partitionOf(state)?.partitionEpoch)
    return false;
  if (isr.length < topicConfigOf(state).minInsyncReplicas || waitingSinceMs(state) !== null)
    return false;
  return replicasOf(state).every((replica) => {
    const { brokerId, fetcher } = replica;
    const isFollowing =
      fetcher?.leaderEpoch === leader.leaderEpoch && fetcherStatus(state, replica) === 'fetching';
    if (replica === leader || isFollowing) return true;
    // The last fetch of a dead broker can still bring it into the ISR.
    return (
      !isr.includes(brokerId) &&
      !parked.some(({ request }) => request.follower === brokerId) &&
      !isInFlight(state, ({ from, content }) => content.kind === 'Fetch' && from === brokerId)
    );
  });
}

function keepsSession(
  state: KafkaState,
  { brokerId, brokerEpoch, lifecycle }: BrokerState,
): boolean {
  const { controller, settings, nowMs } = state;
  if (lifecycle === 'pendingShutdown') return false;
  if (linkOf(state, brokerId, 'controller') !== undefined) return false;
  // A full session begins when the controller starts, and when the broker registers or is unfenced.
  if (controller.process !== 'running' || brokerEpoch < 0) return true;
  if (registrationOf(controller.image, brokerId)?.fenced === true) return true;
  // Even if a heartbeat was just lost, the next leaves within 6 s, and such a session has 7 s left.
  const contactMs = controller.sessions.find((one) => one.brokerId === brokerId)?.contactMs;
  return contactMs !== undefined && nowMs - contactMs <= settings.brokerHeartbeatIntervalMs;
}

/** The controller's leader, if it is alive and knows that it leads. */
function actingLeader(state: KafkaState): ReplicaState | undefined {
  const leader = partitionOf(state)?.leader ?? null;
  const replica = leader === null ? undefined : replicaState(state, leader);
  return replica?.leading === null ? undefined : replica;
}

function isInFlight(state: KafkaState, matches: (message: Message) => boolean): boolean {
  return state.inFlight.some(({ messages }) => itemsOf(messages).some(matches));
}
