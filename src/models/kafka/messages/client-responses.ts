import { messages, type Value } from '#i18n/messages';

/** Event sentences about the requests of clients and operators, and the responses to them. */
export const clientResponses = messages('client-responses', {
  sent: (values: Value, broker: Value, acks: Value) =>
    `A producer sends ${values} to broker ${broker} with acks=${acks}.`,
  fetchRejected: (broker: Value, reason: Value) =>
    `Broker ${broker} rejects a consumer’s fetch because ${reason}.`,
  requestRejected: (broker: Value, api: Value, reason: Value) =>
    `Broker ${broker} rejects a client’s ${api} request because ${reason}.`,
  latest: (broker: Value, offset: Value) =>
    `Broker ${broker} returns ${offset}, its high watermark, as the latest offset.`,
  latestInEpoch: (broker: Value, offset: Value, epoch: Value) =>
    `Broker ${broker} returns ${offset}, its high watermark, as the latest offset in leader epoch ${epoch}.`,
  epochNotKnown: (broker: Value) => `Broker ${broker} does not know where that leader epoch ends.`,
  epochEnds: (broker: Value, epoch: Value, end: Value) =>
    `Broker ${broker} responds that leader epoch ${epoch} ends at offset ${end} in its log.`,
  olderEpoch: 'the request has a stale leader epoch',
  newerEpoch: 'the request has a newer leader epoch than the broker knows',
  doesNotLead: (broker: Value) => `broker ${broker} is not the leader`,
  outsideLog: 'the offset is outside its log',
  highWatermarkBelowEpochStart: 'its high watermark is still below the epoch’s start offset',
  unknownPartition: (broker: Value) => `broker ${broker} does not know the partition`,
  noReason: 'of an unknown error',
  divergedAtLastEpoch: (broker: Value, end: Value) =>
    `Broker ${broker} tells a consumer that the log has diverged. The consumer’s last epoch ends at offset ${end} on this broker.`,
  diverged: (broker: Value, epoch: Value, end: Value) =>
    `Broker ${broker} tells a consumer that the log has diverged. Epoch ${epoch} ends at offset ${end} on this broker.`,
  noRecords: (broker: Value) => `Broker ${broker} returns no records to the consumer.`,
  noRecordsBelowHighWatermark: (broker: Value, highWatermark: Value) =>
    `Broker ${broker} returns no records to the consumer. Consumers can only read below the high watermark, which is ${highWatermark}.`,
  records: (broker: Value, values: Value) => `A consumer reads ${values} from broker ${broker}.`,
  recordsBelowHighWatermark: (broker: Value, values: Value, highWatermark: Value) =>
    `A consumer reads ${values} from broker ${broker}. The high watermark is ${highWatermark}.`,
  valuesAt: (values: Value, place: Value) => `${values} at ${place}`,
  preferred: 'preferred leader election',
  unclean: 'unclean leader election',
  electionDone: (election: Value) => `The controller reports that the ${election} succeeded.`,
  uncleanNotNeeded: 'No unclean leader election was needed, because the partition had a leader.',
  preferredNotNeeded: (broker: Value) =>
    `No preferred leader election was needed, because broker ${broker} was already the leader.`,
  preferredNotAvailable: (broker: Value) =>
    `The controller could not elect the preferred leader. Broker ${broker} was either inactive or not in the ISR.`,
  noReplicaAvailable: (election: Value) => `The ${election} failed because no replica was active.`,
  electionRejected: (election: Value, error: Value) =>
    `The controller rejects the ${election} with ${error}.`,
});
