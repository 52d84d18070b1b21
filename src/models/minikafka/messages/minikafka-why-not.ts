import { messages, type Value } from '#i18n/messages';

/** The clauses of “Why not?”: what is missing, and what would change it. */
export const miniKafkaWhyNot = messages('minikafka-why-not', {
  outside: (broker: Value, reasons: Value) => `broker ${broker} is not in sync (${reasons})`,
  notRefreshed: (broker: Value) =>
    `broker ${broker} is in sync, but the ISR has not been recomputed`,
  heldBack: (brokers: Value) => `the high watermark is waiting for ${brokers} to fetch`,
  notRecomputed:
    'every in-sync replica has moved on, but the high watermark has not been recomputed',
  allCommitted: 'every record is already committed, so the high watermark cannot advance',
  writeWaits: (brokers: Value, offset: Value) =>
    `the write is waiting for ${brokers} to reach offset ${offset}`,
  notChecked: 'every replica has the write, but the request has not been checked again',
  fetchRound: 'run a fetch round',
  fetchOrRejoin: (broker: Value) => `run a fetch round, or let broker ${broker} rejoin`,
  refresh: 'refresh the ISR',
  produce: 'produce another record',
});
