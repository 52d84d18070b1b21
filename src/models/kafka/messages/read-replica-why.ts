import { messages, type Value } from '#i18n/messages';

/** Why a consumer with client.rack reads where it does, and why it gets nothing there. */
export const readReplicaWhy = messages('read-replica-why', {
  fetches: (broker: Value, offset: Value) =>
    `The consumer is fetching from broker ${broker}, a follower in its zone, starting at offset ${offset}.`,
  awaitsRecords: (broker: Value, offset: Value) =>
    `The consumer is waiting for the high watermark of broker ${broker}, a follower in its zone, to pass offset ${offset}.`,
  noResponse: (broker: Value) =>
    `The consumer gets nothing, because its read replica, broker ${broker}, does not respond.`,
  redirectedInVain: (broker: Value) =>
    `The consumer gets nothing, because the leader keeps sending it to broker ${broker}, which it cannot use.`,
  leaderIsAhead: (highWatermark: Value, own: Value) =>
    `The leader’s high watermark is ${highWatermark}, but a follower serves only records below its own, which is ${own}.`,
  outsideIsr: (broker: Value) =>
    `Broker ${broker} has left the ISR, but neither it nor the consumer checks that.`,
  timesOut: (until: Value) =>
    `The consumer returns to the leader when its request times out ${until}, or once its metadata shows that the replica is offline.`,
  expires: (until: Value) =>
    `The consumer asks the leader again ${until}, when metadata.max.age.ms has passed.`,
  noSelector: 'client.rack has no effect, because the brokers have no replica.selector.class.',
  leaderInZone: 'The leader serves the consumer itself, because it is in the consumer’s zone.',
  noCandidate: (zone: Value) =>
    `The leader serves the consumer itself while no in-sync follower with broker.rack=${zone} has reached its position.`,
  // The clauses of “Why not?”.
  unreachable: (broker: Value) => `the consumer cannot reach broker ${broker}`,
  behind: (broker: Value) => `broker ${broker} has not learned the leader’s high watermark yet`,
  readsFrom: (broker: Value, obstacle: Value) =>
    `it reads from broker ${broker}, a follower, and ${obstacle}`,
  readsCommitted: (obstacle: Value) =>
    `consumers read only up to the high watermark, which has not advanced yet: ${obstacle}`,
  hasStopped: (exception: Value) => `poll() has thrown ${exception}`,
  missesLeader: (broker: Value) => `the consumer still takes broker ${broker} for the leader`,
  seekAndPoll: 'seek to a valid offset, and poll again',
  getsNothing: 'the consumer gets no records',
});
