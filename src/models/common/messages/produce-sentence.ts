import { messages, type Value } from '#i18n/messages';

/** Event sentences about produce requests. `request` is “request” or “request for “b””. */
export const produceSentence = messages('produce-sentence', {
  unknown: 'The producer cannot tell whether the write succeeded.',
  appended: (broker: Value, values: Value, place: Value, epoch: Value) =>
    `Broker ${broker} appends ${values} at ${place} in leader epoch ${epoch}.`,
  duplicate: (broker: Value, values: Value, offset: Value) =>
    `Broker ${broker} recognizes ${values} as a duplicate by its sequence number. It appends nothing and returns the original offset, ${offset}.`,
  noResponse: (broker: Value, values: Value) =>
    `Broker ${broker} sends no response for ${values}. With acks=0, the producer never learns the outcome.`,
  acknowledged: (broker: Value, values: Value, place: Value) =>
    `Broker ${broker} acknowledges ${values} at ${place}.`,
  acknowledgedAcks1: (broker: Value, values: Value, place: Value) =>
    `Broker ${broker} acknowledges ${values} at ${place}. With acks=1, it does not wait for the followers.`,
  acknowledgedAlone: (broker: Value, values: Value, place: Value) =>
    `Broker ${broker} acknowledges ${values} at ${place}. It was the only ISR member at the time of the append.`,
  acknowledgedAll: (broker: Value, values: Value, place: Value, brokers: Value, end: Value) =>
    `Broker ${broker} acknowledges ${values} at ${place}. The ISR at the time of the append (${brokers}) has reached LEO ${end}.`,
  notEnoughReplicas: (broker: Value, values: Value, least: Value, size: Value) =>
    `Broker ${broker} rejects ${values} without appending it. The ISR size is ${size}, and min.insync.replicas is ${least}.`,
  staleLeaderEpoch: (broker: Value, values: Value, asked: Value, epoch: Value) =>
    `Broker ${broker} rejects ${values}. The request has leader epoch ${asked}, but the current epoch is ${epoch}.`,
  staleProducerEpoch: (broker: Value, values: Value, epoch: Value, newest: Value) =>
    `Broker ${broker} rejects ${values}. The request has producer epoch ${epoch}, but the current producer epoch is ${newest}.`,
  outOfOrder: (broker: Value, values: Value, actual: Value, expected: Value) =>
    `Broker ${broker} rejects ${values} as out of order. The batch has sequence number ${actual}, but the broker expects ${expected}.`,
  emptyBatch: 'The produce request is rejected because its batch has no records.',
  invalidAcks: (acks: Value) =>
    `The produce request is rejected because acks=${acks} is invalid. Use 0, 1 or all.`,
  rejected: (broker: Value, values: Value, error: Value) =>
    `Broker ${broker} rejects ${values} with ${error}.`,
  request: 'request',
  requestFor: (values: Value) => `request for ${values}`,
  epochEnded: (request: Value) =>
    `The pending ${request} fails because the leader epoch has changed.`,
  notEnoughReplicasAfterAppend: (broker: Value, request: Value, size: Value, least: Value) =>
    `Broker ${broker} cannot acknowledge the appended ${request}. The ISR size is ${size}, and min.insync.replicas is ${least}.`,
  abandoned: (request: Value) => `The pending ${request} will never get a response.`,
  waits: (values: Value, brokers: Value, target: Value, count: number) =>
    `The request for ${values} waits for the current ISR. It completes when ${brokers} ${count === 1 ? 'reaches' : 'reach'} LEO ${target}.`,
});
