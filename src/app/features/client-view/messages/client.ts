import { messages, type Value } from '#i18n/messages';

/** The panel Client. */
export const client = messages('client', {
  metadataFrom: 'Metadata from',
  broker: (id: Value) => `broker ${id}`,
  wrapLines: 'Wrap lines',
  kafkaTopicsDescribe: 'kafka-topics --describe',
  none: 'none',
  describeNote: (broker: Value, leaderEpoch: Value, offlineReplicas: Value) =>
    `This output reflects the metadata that broker ${broker} has applied. The response also contains the leader epoch (${leaderEpoch}) and the offline replicas (${offlineReplicas}), which the tool does not print. TopicId and settings that are not modelled are omitted.`,
  consumerHeading: 'What a consumer would read',
  consumerRequests: (offset: Value, leaderEpoch: Value) =>
    `The consumer sends a Fetch at offset ${offset} and a ListOffsets for the latest offset, both with leader epoch ${leaderEpoch} from this metadata.`,
  consumerTableCaption: 'How each broker would respond to a consumer now',
  brokerColumn: 'Broker',
  readableColumn: 'Readable',
  fetch: 'Fetch',
  latestOffsetColumn: 'Latest offset',
  leaderRow: (broker: Value) => `${broker} (leader)`,
  readableOfLogEnd: (readableEnd: Value, logEnd: Value) => `${readableEnd} of ${logEnd}`,
  hiddenStateHeading: 'What Kafka’s tools do not show',
  noHiddenState: 'Nothing is hidden at this frame.',
  minikafkaNote: (readableEnd: Value, broker: Value) =>
    `MiniKafka is a single-process library, so it has one high watermark, no stale metadata and no command-line tools. A consumer can read the records below offset ${readableEnd} on broker ${broker}.`,
  produceRequests: 'Produce requests',
  noProduceRequests:
    'No single produce request has been sent yet. A running producer shows its records on the Producer card.',
  requestsShown: (count: Value, total: Value) =>
    `Showing ${count} of ${total} requests: the pending, lost and most recent ones.`,
  clientLabel: 'Client:',
  recordLabel: 'Record:',
  noConnection: 'no connection',
  noResponseYet: 'no response yet',
  fetchResult: (count: number, highWatermark: Value) =>
    `${count} ${count === 1 ? 'record' : 'records'}, HW ${highWatermark}`,
  offset: (offset: number) => `offset ${offset}`,
  describeNotKafka: (broker: Value) => `Broker ${broker} is not a Kafka broker.`,
  describeBrokerDown: (broker: Value) => `Broker ${broker} is down, so the tool cannot connect.`,
  describeBrokerPaused: (broker: Value) =>
    `Broker ${broker} is paused and will not respond until it resumes.`,
  describeNoMetadata: (broker: Value) =>
    `Broker ${broker} has no metadata yet, so it does not know the topic.`,
  deposedLeaderTitle: 'A deposed leader',
  deposedLeader: (broker: Value, staleEpoch: Value, leader: Value, leaderEpoch: Value) =>
    `Broker ${broker} still thinks it is the leader in epoch ${staleEpoch}, but the controller has elected broker ${leader} in epoch ${leaderEpoch}.`,
  pendingIsrChangeTitle: 'A pending AlterPartition',
  pendingIsrChange: (leader: Value, proposedIsr: Value) =>
    `Broker ${leader} has proposed the ISR ${proposedIsr} and is waiting for confirmation. It proposes no other change until then.`,
  maximalIsrTitle: 'The maximal ISR',
  maximalIsr: (leader: Value, maximalIsr: Value, committedIsr: Value) =>
    `The high watermark on broker ${leader} waits for ${maximalIsr}, but its metrics report the committed ISR ${committedIsr}.`,
  uncommittedTitle: 'Records above the high watermark',
  uncommittedButAcknowledged: (count: number) =>
    `${count} of the requests below ${count === 1 ? 'was' : 'were'} acknowledged before being committed.`,
  uncommittedRecords: (count: number, leader: Value, highWatermark: Value) =>
    `Broker ${leader} has ${count} uncommitted ${count === 1 ? 'record' : 'records'}, starting at offset ${highWatermark}. Consumers cannot read uncommitted records, and no tool counts them.`,
  replicaWatermark: (brokerId: number, highWatermark: number) =>
    `broker ${brokerId}: ${highWatermark}`,
  replicaWatermarksTitle: 'The high watermark of each replica',
  replicaWatermarks: (watermarks: Value) =>
    `The replicas have different high watermarks (${watermarks}), and no MBean reports them.`,
  staleMetadataTitle: 'Stale metadata',
  staleMetadata: (broker: Value, knownEpoch: Value, currentEpoch: Value) =>
    `Broker ${broker} reports partition epoch ${knownEpoch}, but the controller is at ${currentEpoch}. Nothing in the response shows that it is stale.`,
  undetectedFailureTitle: 'An undetected broker failure',
  downButUnfenced: (broker: Value) =>
    `Broker ${broker} is down, but it is listed as live because the controller has not fenced it yet.`,
  missingCommittedTitle: 'A replica that is missing committed records',
  missingCommitted: (broker: number, set: string, end: number, committed: number) =>
    `Broker ${broker} is in the ${set}, but its log ends at ${end} and the high watermark has reached ${committed}. The controller does not know.`,
  lostWritesTitle: 'Lost acknowledged writes',
  lostWrites: (count: number) =>
    `${count} acknowledged ${count === 1 ? 'write has' : 'writes have'} been lost so far. No metric counts lost writes, and the producer is not notified.`,
  divergedLogsTitle: 'Diverged logs',
  divergedLogs: (one: Value, other: Value, offset: Value) =>
    `Brokers ${one} and ${other} have different records at offset ${offset}. Their log end offsets do not reveal this.`,
  acknowledgedAtOffset: (offset: Value) => `acknowledged at offset ${offset}`,
  noResponseExpected: 'no response (acks=0)',
  connectionClosed: 'no response (acks=0); the broker closes the connection',
  connectionLost: 'no response; the connection was lost',
  waitsWithoutTimeout: 'The producer keeps waiting, because MiniKafka has no timeout.',
  waitsThenRetries: 'The producer waits, and retries the batch after request.timeout.ms.',
  assumesSent: 'The producer treats the record as sent.',
  noticesNothing: 'The producer does not notice.',
  retries: 'The producer retries the batch after a backoff.',
  sendSucceeds: 'The send succeeds.',
  modelSpecificError:
    'This error exists only in this model, so no Kafka client behaviour is shown.',
  retriesIfIdempotent:
    'The exception is not retriable, but an idempotent producer retries anyway, with a new epoch if needed. Any other producer fails the batch.',
  refreshesAndRetries: 'The producer refreshes its metadata and retries the batch.',
  failsBatch: 'The producer fails the batch.',
  writtenDespiteError: (offset: Value) =>
    `The record was written at offset ${offset} despite the error. It becomes readable once the high watermark passes it, unless a later leader does not have it.`,
  rejectedBeforeAppend: 'This request wrote nothing, because it was rejected before the append.',
  writtenByDeposedLeader: (offset: Value) =>
    `A deposed leader wrote the record at offset ${offset}. It survives only if the new leader has it.`,
  fencedAfterAppend: (offset: Value) =>
    `The record was written at offset ${offset}, and the request was fenced after the append.`,
  writtenByFirstAttempt: 'The first attempt had already written the record.',
  written: 'The record was written.',
  acknowledgedButLost:
    'The record was written and acknowledged, but it is not in the latest leader’s log.',
  writtenAndRecovered:
    'The record was written. An interim leader did not have it, but the latest leader does.',
  outcomeUnknown: 'The record may have been written. The client cannot tell.',
  storedNowhere: (offset: Value) => `No replica has this value at offset ${offset}.`,
  storedOn: (offset: Value, brokers: Value) =>
    `This value is stored at offset ${offset} on ${brokers}.`,
  itsSessionLastsForMore: (duration: Value) => `Its session expires in ${duration}.`,
  consumerRequestsWithoutEpoch: (offset: Value) =>
    `The consumer sends a Fetch at offset ${offset} and a ListOffsets for the latest offset. It has no metadata, so it sends no leader epoch.`,
  deposedWithoutSuccessor: (broker: Value, staleEpoch: Value, leaderEpoch: Value) =>
    `Broker ${broker} still thinks it is the leader in epoch ${staleEpoch}, but the partition has no leader in epoch ${leaderEpoch}.`,
  pausedButUnfenced: (broker: Value) =>
    `Broker ${broker} is paused, but it is listed as live because the controller has not fenced it yet.`,
  stillInIsr: 'It is still in the ISR.',
  acknowledgedAsDuplicate: (offset: Value) => `acknowledged as a duplicate at offset ${offset}`,
});
