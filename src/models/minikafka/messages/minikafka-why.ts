import { messages, type Value } from '#i18n/messages';

/** Explanations of MiniKafka’s brokers, ISR, high watermark, records and requests. */
export const miniKafkaWhy = messages('minikafka-why', {
  leads: (broker: Value, epoch: Value) =>
    `Broker ${broker} is the leader in epoch ${epoch}. The leader is always in the ISR.`,
  ownFetch: 'Its last fetch time is neither used nor updated while it is the leader.',
  meetsAll: (broker: Value) =>
    `Broker ${broker} is in the ISR and meets all three in-sync conditions.`,
  willLeave: (broker: Value, reasons: Value) =>
    `Broker ${broker} is still in the ISR, but the next refresh will remove it: ${reasons}.`,
  onlyRefresh:
    'The ISR is recomputed only by a refresh or a complete fetch round, never on a timer.',
  outsideThough: (broker: Value) =>
    `Broker ${broker} meets all three in-sync conditions, but the ISR has not been recomputed yet.`,
  nextLetsIn: 'The next refresh or complete fetch round adds it to the ISR.',
  outside: (broker: Value, reasons: Value) => `Broker ${broker} is not in the ISR: ${reasons}.`,
  betweenReasons: ', ',
  isr: (isr: Value) =>
    `The ISR is ${isr}: the leader and the followers that were in sync when it was last computed.`,
  enough: (size: Value, min: Value) =>
    `The ISR size (${size}) satisfies min.insync.replicas (${min}), so acks=all writes are accepted.`,
  tooFew: (size: Value, min: Value) =>
    `The ISR size (${size}) is below min.insync.replicas (${min}), so acks=all writes are rejected. Writes with acks=1 or acks=0 are still accepted.`,
  nothingReadable: 'Consumers cannot read any records yet.',
  lastReadable: (offset: Value) => `Consumers can read up to and including offset ${offset}.`,
  hwNotRecomputed: (highWatermark: Value, lowest: Value) =>
    `The high watermark is still ${highWatermark}. Every in-sync replica has reached ${lowest}, but it has not been recomputed yet.`,
  recomputed: 'An append, a refresh, a removal or a complete fetch round recomputes it.',
  hwHeldBack: (highWatermark: Value, names: Value, lowest: Value) =>
    `The high watermark is held at ${highWatermark} by ${names} (LEO ${lowest}).`,
  hwAboveLogEnd: (highWatermark: Value, names: Value, lowest: Value) =>
    `The high watermark stays at ${highWatermark} although the log on ${names} ends at offset ${lowest}. Truncation does not lower it.`,
  leaderEnds: (end: Value) => `The leader’s log ends at offset ${end}.`,
  hwAtLogEnd: (highWatermark: Value) =>
    `The high watermark is ${highWatermark}. Every in-sync replica has reached the end of the leader’s log.`,
  appendedIn: (epoch: Value) => `It was appended by the leader of epoch ${epoch}.`,
  leaderHoldsOther: (leader: Value, epoch: Value) =>
    `The leader, broker ${leader}, has a different record at this offset, from epoch ${epoch}.`,
  leaderHasNone: (leader: Value) => `The leader, broker ${leader}, has no record at this offset.`,
  committed: (value: Value, offset: Value, broker: Value) =>
    `Record ${value} at offset ${offset} on broker ${broker} is below the high watermark, so it counts as committed.`,
  notCommitted: (value: Value, offset: Value, broker: Value, highWatermark: Value) =>
    `Record ${value} at offset ${offset} on broker ${broker} is not committed: the high watermark is ${highWatermark}.`,
  waitsFor: (names: Value, target: Value) =>
    `The request is waiting for ${names} to reach offset ${target}.`,
  allReached: (target: Value) =>
    `Every required broker has reached offset ${target}, but the request has not been checked again yet.`,
  captured: (isr: Value) =>
    `The ISR was ${isr} at the time of the append. The request waits for those brokers even if they leave the ISR.`,
  noTimeout: 'The request never times out.',
});
