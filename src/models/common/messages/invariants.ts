import { messages, type Value } from '#i18n/messages';

/** The invariants checked on every MiniKafka frame, some also in Kafka. Keys that start with “broken” describe a violation. */
export const invariantMessages = messages('invariants', {
  logMatching: 'Any two replicas have identical logs below both of their high watermarks.',
  brokenLogMatching: (one: Value, other: Value, offset: Value, highWatermark: Value) =>
    `Brokers ${one} and ${other} have different records at offset ${offset}, below the high watermark (${highWatermark}).`,
  noAcknowledgedRecordLost: 'No record acknowledged with acks=all is lost.',
  brokenNoLoss: (offset: Value, leader: Value) =>
    `The record at offset ${offset} was acknowledged with acks=all but is missing from the leader, broker ${leader}.`,
  consistentReads: 'Once consumers can read a record, it stays readable and unchanged.',
  brokenReadsEnd: (offset: Value, end: Value) =>
    `Offset ${offset} was readable, but the readable log now ends at offset ${end}.`,
  brokenReadsOther: (offset: Value, was: Value, is: Value) =>
    `Broker ${is} serves a different record at offset ${offset} than broker ${was} did.`,
  highWatermarkNeverFalls: 'The high watermark never decreases.',
  brokenHwDecreased: (was: Value, is: Value) =>
    `The high watermark decreased from ${was} to ${is}.`,
  isrHoldsCommittedPrefix: 'Every in-sync replica has all committed records.',
  brokenIsrShort: (broker: Value, end: Value, highWatermark: Value) =>
    `Broker ${broker} is in the ISR, but its LEO (${end}) is below the high watermark (${highWatermark}).`,
  brokenIsrDiffers: (broker: Value, leader: Value, offset: Value, highWatermark: Value) =>
    `Broker ${broker} is in the ISR but diverges from broker ${leader} at offset ${offset}, below the high watermark (${highWatermark}).`,
  oneLeaderPerEpoch: 'Each leader epoch has at most one leader.',
  brokenOtherLed: (epoch: Value, first: Value, leader: Value) =>
    `Epoch ${epoch} was led by broker ${first} and is now led by broker ${leader}.`,
  acknowledgedMeansCommitted: 'An acks=all write is acknowledged only after it is committed.',
  brokenAcknowledged: (end: Value, highWatermark: Value) =>
    `A write ending at offset ${end} was acknowledged while the high watermark was ${highWatermark}.`,
  leaderNeverTruncates: 'A leader never truncates its own log.',
  brokenLeaderTruncated: (broker: Value, from: Value, to: Value) =>
    `Broker ${broker} truncated its log from offset ${from} to ${to} when it became the leader.`,
  noTruncationBelowHighWatermark: 'No log is truncated below the high watermark.',
  brokenTruncatedBelow: (broker: Value, to: Value, highWatermark: Value) =>
    `Broker ${broker} truncated its log to offset ${to}, below the high watermark (${highWatermark}).`,
});
