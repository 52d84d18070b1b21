import { messages, type Value } from '#i18n/messages';

/** A difference between two runs, in one sentence. `a` and `b` name the runs, and `inA` and `inB` are their values. */
export const differences = messages('differences', {
  run: (letter: Value) => `run ${letter}`,
  leader: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The leader is broker ${inA} in ${a}, but broker ${inB} in ${b}.`,
  noLeader: (a: Value, inB: Value, b: Value) =>
    `The partition has no leader in ${a}, but broker ${inB} is the leader in ${b}.`,
  leaderEpoch: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The leader epoch is ${inA} in ${a}, but ${inB} in ${b}.`,
  highWatermark: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The high watermark is ${inA} in ${a}, but ${inB} in ${b}.`,
  isr: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The ISR is ${inA} in ${a}, but ${inB} in ${b}.`,
  records: (broker: Value, offset: Value, inA: Value, inB: Value) =>
    `At offset ${offset}, broker ${broker} has ${inA}, but ${inB}.`,
  recordIn: (record: Value, run: Value) => `${record} in ${run}`,
  truncated: (broker: Value, offset: Value, a: Value, inB: Value) =>
    `Broker ${broker} truncates its log to offset ${offset} in ${a}, but keeps ${inB}.`,
  missing: (broker: Value, offset: Value, inA: Value, b: Value) =>
    `At offset ${offset}, broker ${broker} has ${inA}, but nothing in ${b}.`,

  produce: (records: Value, inA: Value, inB: Value) =>
    `The write of ${records} ${inA}, but ${inB}.`,
  notSent: (run: Value) => `has not been sent in ${run}`,
  pending: (run: Value) => `is still waiting in ${run}`,
  acknowledged: (run: Value) => `is acknowledged in ${run}`,
  lost: (run: Value) => `was acknowledged and then lost in ${run}`,
  unanswered: (run: Value) => `gets no response in ${run}`,
  failed: (error: Value, run: Value) => `fails with ${error} in ${run}`,

  response: (inA: Value, inB: Value) => `The client receives ${inA}, but ${inB}.`,
  noResponse: (run: Value) => `no response in ${run}`,
  noRecords: (run: Value) => `no records in ${run}`,
  offsetIn: (offset: Value, run: Value) => `offset ${offset} in ${run}`,

  offlineCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of offline partitions is ${inA} in ${a}, but ${inB} in ${b}.`,
  belowMinIsrCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of partitions below min.insync.replicas is ${inA} in ${a}, but ${inB} in ${b}.`,
  underReplicatedCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of under-replicated partitions is ${inA} in ${a}, but ${inB} in ${b}.`,
  acknowledgedCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of successful writes is ${inA} in ${a}, but ${inB} in ${b}.`,
  failedCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of failed records is ${inA} in ${a}, but ${inB} in ${b}.`,
  lostCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of lost records is ${inA} in ${a}, but ${inB} in ${b}.`,
  duplicatedCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of duplicated records is ${inA} in ${a}, but ${inB} in ${b}.`,
  reorderedCount: (inA: Value, a: Value, inB: Value, b: Value) =>
    `The number of reordered records is ${inA} in ${a}, but ${inB} in ${b}.`,
});
