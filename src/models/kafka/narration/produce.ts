import t from '#texts/cluster-produce';
import words from '#texts/words';
import type {
  ProduceAcknowledged,
  ProduceFailed,
  ProduceRejected,
  ProduceWaiting,
  SimulationEvent,
} from '#core/event';
import type { ClusterView } from '#core/view';
import {
  acknowledgedSentence,
  failedSentence,
  pendingRequest,
  rejectedSentence,
} from '../../common/narration/produce';
import { offsetsNamed, quoted } from '#i18n/words';

/** A cluster of processes waits for the high watermark, whoever is in the ISR by then. */
export function clusterWaitingSentence({ values, target }: ProduceWaiting): string {
  return t().waitsForHighWatermark(quoted(values), target);
}

/** An acknowledgement with acks=all, where the high watermark decides; others are as in MiniKafka. */
export function clusterAcknowledgedSentence(
  event: SimulationEvent & ProduceAcknowledged,
  before: ClusterView,
): string {
  const { broker, acks, values, baseOffset, nextOffset } = event;
  if (event.duplicate || baseOffset === null || acks === '1') {
    return acknowledgedSentence(event, before);
  }
  const place = offsetsNamed({ from: baseOffset, to: nextOffset });
  const mark = event.why.compared.find(({ left }) => left.name === 'HW')?.left.value;
  return t().acknowledged(broker, quoted(values), place, mark ?? nextOffset);
}

/** A rejection by a broker that does not lead, cannot write, or has not heard of the partition; others are as in MiniKafka. */
export function clusterRejectedSentence(
  event: SimulationEvent & ProduceRejected,
  before: ClusterView,
): string {
  const { broker, values, error } = event;
  if (error === 'NOT_LEADER_OR_FOLLOWER') {
    const isElected = before.partition.leader === broker;
    return (isElected ? t().notLeaderYet : t().notLeader)(broker, quoted(values));
  }
  if (error === 'UNKNOWN_TOPIC_OR_PARTITION') return t().unknownPartition(broker, quoted(values));
  if (error === 'KAFKA_STORAGE_ERROR') return t().storageError(broker, quoted(values));
  return rejectedSentence(event, before);
}

/** The end of a waiting request by time, by a new leader or by a failed disk; others are as in MiniKafka. */
export function clusterFailedSentence(
  event: SimulationEvent & ProduceFailed,
  before: ClusterView,
): string {
  const { broker, error, request } = event;
  const pending = pendingRequest(before, { broker, request });
  const { both } = words();
  if (error === 'REQUEST_TIMED_OUT') {
    // The response took time to arrive: the broker may have other numbers by now.
    const [covered] = event.why.compared;
    return both(
      t().timedOut(broker, pending, covered?.left.value ?? '?', covered?.right.value ?? '?'),
      t().mayStillCommit,
    );
  }
  if (error === 'NOT_LEADER_OR_FOLLOWER') {
    return both(t().leadershipLost(broker, pending), t().mayBeLost);
  }
  if (error === 'KAFKA_STORAGE_ERROR') return both(t().wentOffline(broker, pending), t().mayBeLost);
  return failedSentence(event, before);
}
