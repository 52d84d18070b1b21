import { messages, type Value } from '#i18n/messages';

/** A client that is named after its role needs no name in a sentence. */
function subject(role: string, client: Value): string {
  return client === 'producer' || client === 'consumer' ? `The ${client}` : `${role} “${client}”`;
}

function midSentence(consumer: Value): string {
  return consumer === 'consumer' ? 'the consumer' : `consumer “${consumer}”`;
}

/** What producers and consumers do. */
export const clientEvents = messages('client-events', {
  producerConfigured: (client: Value, settings: Value) =>
    `${subject('Producer', client)} now runs with ${settings}.`,
  consumerConfigured: (client: Value, settings: Value) =>
    `${subject('Consumer', client)} now runs with ${settings}.`,
  defaultSettings: 'the default settings',
  idempotenceOff: 'These settings silently turn idempotence off.',
  configRejected: (client: Value, exception: Value) =>
    `Kafka rejects the settings of “${client}” with a ${exception}.`,
  newLeader: (client: Value, source: Value, leader: Value) =>
    `${subject('Client', client)} learns from broker ${source} that broker ${leader} is the leader.`,
  noLeader: (client: Value, source: Value) =>
    `${subject('Client', client)} learns from broker ${source} that the partition has no leader.`,
  sendBlocks: (value: Value) =>
    `send() blocks on ${value} until the producer has metadata and room in its buffer.`,
  queued: (value: Value) => `The producer queues ${value}.`,
  queuedBehind: (value: Value, ahead: number) =>
    `The producer queues ${value} behind ${ahead} unfinished ${ahead === 1 ? 'record' : 'records'}.`,
  sent: (value: Value, broker: Value, acks: Value) =>
    `The producer sends ${value} to broker ${broker} with acks=${acks}.`,
  resent: (value: Value, broker: Value, retry: Value) =>
    `The producer resends ${value} to broker ${broker} (retry ${retry}).`,
  retried: (value: Value, error: Value, time: Value) =>
    `Sending ${value} fails with ${error}. The producer backs off for ${time} and retries, without telling the application.`,
  written: (value: Value, broker: Value) =>
    `The producer sends ${value} to broker ${broker} and reports success at once. With acks=0, it waits for no response.`,
  acknowledged: (value: Value, offset: Value) =>
    `Record ${value} is acknowledged at offset ${offset}.`,
  deduplicated: (value: Value, offset: Value) =>
    `Record ${value} is acknowledged at its original offset ${offset}. The leader recognized the retry and wrote no second copy.`,
  failed: (value: Value, exception: Value) =>
    `The producer gives up on ${value}. The application gets ${exception}.`,
  expired: (value: Value) =>
    `Record ${value} reaches delivery.timeout.ms. The application gets a TimeoutException.`,
  expiredHiding: (value: Value, error: Value) =>
    `Record ${value} reaches delivery.timeout.ms. The application gets a TimeoutException, which does not mention ${error}.`,
  blockedTooLong: (value: Value, exception: Value) =>
    `send() has blocked on ${value} for max.block.ms. The application gets a ${exception}.`,
  epochBumped: (epoch: Value) =>
    `The producer starts producer epoch ${epoch} and numbers its batches from 0 again.`,
  sentAndLostOne: (value: Value) =>
    `Record ${value} was counted as written but is lost. The leader’s log does not have it, and the application is not told.`,
  sentAndLostSeveral: (count: Value, first: Value) =>
    `${count} records that were counted as written are lost, starting with ${first}. The leader’s log does not have them, and the application is not told.`,
  lostOne: (value: Value) =>
    `Record ${value} was acknowledged but is lost. The leader’s log does not have it, and the application is not told.`,
  lostSeveral: (count: Value, first: Value) =>
    `${count} acknowledged records are lost, starting with ${first}. The leader’s log does not have them, and the application is not told.`,
  duplicated: (value: Value, copies: Value) =>
    `The leader’s log now has ${copies} copies of ${value}, which the application sent once.`,
  reordered: (value: Value) => `Record ${value} is stored after a record that was sent later.`,
  duplicatedAndReordered: (value: Value, copies: Value) =>
    `The leader’s log now has ${copies} copies of ${value}. The newest copy is stored after a record that was sent later.`,
  pollStarted: (client: Value) => `${subject('Consumer', client)} starts polling.`,
  read: (client: Value, values: Value, broker: Value) =>
    `${subject('Consumer', client)} reads ${values} from broker ${broker}.`,
  readMany: (client: Value, count: Value, broker: Value) =>
    `${subject('Consumer', client)} reads ${count} records from broker ${broker}.`,
  seek: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} seeks to offset ${offset}.`,
  earliest: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} resets its position to the log start offset, ${offset}.`,
  latest: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} resets its position to the high watermark, ${offset}.`,
  validated: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} finds no truncation in the leader’s log and continues at offset ${offset}.`,
  rewound: (client: Value, from: Value, to: Value) =>
    `${subject('Consumer', client)} detects log truncation and moves back from offset ${from} to ${to}. The application gets no exception.`,
  positionGone: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} cannot continue at offset ${offset}, so auto.offset.reset applies.`,
  threwNoOffsetForPartitionException: (client: Value) =>
    `${subject('Consumer', client)} throws NoOffsetForPartitionException. It has no position, and auto.offset.reset is none.`,
  threwOffsetOutOfRangeException: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} throws OffsetOutOfRangeException. Offset ${offset} is outside the leader’s log.`,
  threwLogTruncationException: (client: Value, offset: Value) =>
    `${subject('Consumer', client)} throws LogTruncationException. Records that it read before offset ${offset} are no longer in the leader’s log.`,
  chosenReplica: (client: Value, broker: Value) =>
    `The leader sends ${midSentence(client)} to broker ${broker}, a follower in its zone.`,
  expiredReplica: (client: Value, broker: Value) =>
    `After metadata.max.age.ms with broker ${broker}, ${midSentence(client)} returns to the leader.`,
  newLeaderEpochReplica: (client: Value, broker: Value) =>
    `In the new leader epoch, ${midSentence(client)} leaves broker ${broker} and asks the leader again.`,
  offlineReplica: (client: Value, broker: Value) =>
    `The replica on broker ${broker} is offline, so ${midSentence(client)} returns to the leader.`,
  unreachableReplica: (client: Value, broker: Value) =>
    `Broker ${broker} does not respond, so ${midSentence(client)} returns to the leader.`,
  rejectedReplica: (client: Value, broker: Value, error: Value) =>
    `Broker ${broker} rejects a fetch with ${error}, so ${midSentence(client)} returns to the leader.`,
});
