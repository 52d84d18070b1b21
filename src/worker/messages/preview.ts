import { messages, type Value } from '#i18n/messages';

/** The sentence that previews a command. A clause has no full stop, because a time and an effect may follow it. */
export const preview = messages('preview', {
  becomesLeader: (broker: Value) => `Broker ${broker} becomes the leader`,
  losesLeader: 'The partition loses its leader',
  leavesIsr: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'leaves' : 'leave'} the ISR`,
  joinsIsr: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'joins' : 'join'} the ISR`,
  truncates: (broker: Value) => `Broker ${broker} truncates its log`,
  reassigned: (brokers: Value) => `The partition ends up on ${brokers}`,
  watermarkAdvances: 'The high watermark advances',
  earlierWriteAcknowledged: 'A waiting write is acknowledged',
  earlierWriteFails: (error: Value) => `A write fails with ${error}`,

  acknowledged: 'The write is acknowledged',
  unacknowledged: 'The write is sent, and the producer expects no response',
  rejected: (error: Value) => `The write is rejected with ${error}`,
  fails: (error: Value) => `The write fails with ${error}`,
  reads: (value: Value) => `The consumer reads the committed records, starting with ${value}`,

  after: (clause: Value, time: Value) => `${clause} after about ${time}`,
  andRecordsAreLost: (clause: Value) => `${clause}, and acknowledged records are lost`,
  andWritesAreRejected: (clause: Value, error: Value) =>
    `${clause}, and writes are rejected with ${error}`,

  withError: (clause: Value, error: Value) => `${clause} (${error}).`,
  alsoIn: (partitions: Value) => `The leader or the ISR also changes in ${partitions}.`,
  stalledIn: (partitions: Value) => `Writes stall in ${partitions}.`,
  lostIn: (partitions: Value) => `Acknowledged records are lost in ${partitions}.`,
  offlineIn: (partitions: Value) => `No replica can lead ${partitions}.`,
  rejectedIn: (partitions: Value) => `Writes with acks=all are rejected in ${partitions}.`,
  leaderStays: 'The leader change that was due does not happen.',
  staysInIsr: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'stays' : 'stay'} in the ISR.`,
  staysOutOfIsr: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'stays' : 'stay'} out of the ISR.`,
  watermarkStalls: 'The high watermark stops advancing.',
  waitsForFollowers: 'The write is appended and waits for the followers to fetch it.',
  noAcknowledgement: (time: Value) => `The write is not acknowledged within ${time}.`,
  noResponse: (time: Value) => `The request gets no response within ${time}.`,
  nothingWithin: (time: Value) => `The leader and the ISR do not change in the next ${time}.`,
  halts: (broker: Value) => `Broker ${broker} halts.`,
  takesOffline: (broker: Value, dir: Value) =>
    `Broker ${broker} takes log directory ${dir} offline.`,
  haltsAtStart: (broker: Value) => `Broker ${broker} halts again at once. Repair its disk first.`,
  startsWithout: (broker: Value, dir: Value) =>
    `Broker ${broker} starts, but log directory ${dir} goes offline at once. Repair its disk first.`,
  writesStall: 'Writes stall.',
  stillCopying: (time: Value) => `The throttled reassignment is still copying after ${time}.`,
  outpaced: (time: Value) =>
    `The reassignment is not finished after ${time}, because the producers write faster than the new replica can copy. In-sync followers use up the throttle too.`,
});
