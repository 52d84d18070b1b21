/** Why a consumer does not get the records in the log. */
import { linkOf } from '#sim/core/view';
import type { Registration } from '#sim/core/controller-view';
import type { WhyNot } from '#sim/core/why-not';
import { nodeNamed } from '#base/i18n/words';
import type { BrokerId, Offset } from '#base/ids';
import { isPolling, phaseOf } from '../../clients/consumer/position';
import type { Consumer } from '../../clients/state';
import { knownLeader } from '../../clients/store';
import kafkaWhyNot from '#texts/kafka-why-not';
import t from '#texts/read-replica-why';
import { brokerState, replicaState, type KafkaState } from '../../state';
import { partitionOf } from '../../topics/scope';
import { leadershipObstacle } from './leadership';
import {
  act,
  fetchObstacle,
  lostRequest,
  processObstacle,
  so,
  wait,
  withController,
} from './obstacles';
import { commitObstacle } from './writes';

export function whyConsumerWaits(
  state: KafkaState,
  partition: Registration,
  name: string | undefined,
): WhyNot | null {
  const consumer = state.clients?.all.find(
    (one) => one.role === 'consumer' && (name === undefined || one.name === name),
  );
  if (consumer?.role !== 'consumer' || consumer.partition !== state.scope) return null;
  const obstacle = readObstacle(state, partition, consumer);
  return obstacle === null ? null : so(obstacle, t().getsNothing);
}

function readObstacle(
  state: KafkaState,
  partition: Registration,
  consumer: Consumer,
): WhyNot | null {
  if (consumer.exception !== null) return act(t().hasStopped(consumer.exception), t().seekAndPoll);
  if (!isPolling(consumer)) return null;
  const { leader } = partition;
  if (leader === null) return leadershipObstacle(state, partition);
  const offset = consumer.position?.offset ?? 0;
  const follower = followerOf(state, consumer);
  if (offset >= replicaState(state, leader).highWatermark) {
    const own = follower === null || follower === leader ? unreachable(state, leader) : null;
    return leadershipObstacle(state, partition) ?? own ?? uncommitted(state, partition, offset);
  }
  if (follower === null || follower === leader) {
    const known = knownLeader(state, consumer)?.leader ?? leader;
    return (
      leadershipObstacle(state, partition) ??
      unreachable(state, leader) ??
      (known === leader ? null : wait(t().missesLeader(known))) ??
      lostRequest(state, consumer.request)
    );
  }
  const isStale = offset >= replicaState(state, follower).highWatermark;
  const found =
    processObstacle(state, brokerState(state, follower)) ??
    unreachable(state, follower) ??
    lostRequest(state, consumer.request) ??
    (isStale ? (fetchObstacle(state, follower, leader) ?? wait(t().behind(follower))) : null);
  return found && { ...found, obstacle: t().readsFrom(follower, found.reason) };
}

/** For a consumer that has read all that is committed. */
function uncommitted(state: KafkaState, partition: Registration, offset: Offset): WhyNot | null {
  if (
    partition.leader === null ||
    offset >= replicaState(state, partition.leader).disk.log.endOffset
  )
    return null;
  const found = commitObstacle(state, partition);
  if (found === null) return null;
  const reason = t().readsCommitted(found.reason);
  return withController(state, { ...found, reason, obstacle: reason });
}

function unreachable(state: KafkaState, broker: BrokerId): WhyNot | null {
  if (!isCutOffFromClients(state, broker)) return null;
  return act(t().unreachable(broker), kafkaWhyNot().restoreLinks(nodeNamed(broker)));
}

export function isCutOffFromClients(state: KafkaState, broker: BrokerId): boolean {
  const links = [linkOf(state, 'client', broker), linkOf(state, broker, 'client')];
  return links.some((link) => link !== undefined && link.state !== 'open');
}

/** The follower that a polling consumer fetches from, or that the leader keeps sending it to. Otherwise null. */
export function followerOf(state: KafkaState, consumer: Consumer): BrokerId | null {
  if (!isPolling(consumer) || phaseOf(consumer) !== 'fetching') return null;
  const { readReplica, unusableReplica } = consumer;
  if (readReplica !== undefined) return readReplica.broker;
  const { leader = null, isr = [] } = partitionOf(state) ?? {};
  return isr.find((id) => id === unusableReplica && id !== leader) ?? null;
}
