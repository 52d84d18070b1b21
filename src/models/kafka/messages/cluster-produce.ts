import { messages, type Value } from '#i18n/messages';

/** Event sentences about produce requests that only Kafka has. `request` is as in produce-sentence.ts. */
export const clusterProduce = messages('cluster-produce', {
  waitsForHighWatermark: (values: Value, target: Value) =>
    `The produce request for ${values} waits for the high watermark to reach ${target}.`,
  acknowledged: (broker: Value, values: Value, place: Value, end: Value) =>
    `Broker ${broker} acknowledges ${values} at ${place}. The high watermark has reached ${end}.`,
  notLeader: (broker: Value, values: Value) =>
    `Broker ${broker} rejects ${values} because it is not the leader.`,
  notLeaderYet: (broker: Value, values: Value) =>
    `Broker ${broker} rejects ${values}. It has been elected, but was not acting as leader when the request arrived.`,
  unknownPartition: (broker: Value, values: Value) =>
    `Broker ${broker} rejects ${values} because it does not know the partition.`,
  timedOut: (broker: Value, request: Value, highWatermark: Value, target: Value) =>
    `The ${request} times out on broker ${broker}. The high watermark is ${highWatermark} and needed to reach ${target}.`,
  mayStillCommit: 'The record was appended, and may still be committed.',
  leadershipLost: (broker: Value, request: Value) =>
    `Broker ${broker} cannot acknowledge the ${request} because it is no longer the leader.`,
  mayBeLost: 'The record was appended, but the next leader may not have it.',
  storageError: (broker: Value, values: Value) =>
    `Broker ${broker} rejects ${values} with KAFKA_STORAGE_ERROR, because it cannot write to its log directory.`,
  wentOffline: (broker: Value, request: Value) =>
    `Broker ${broker} cannot acknowledge the ${request} because its log directory is offline.`,
});
