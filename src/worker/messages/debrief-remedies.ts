import { messages, type Value } from '#i18n/messages';

/** What another setting does for an outcome, and what it costs. */
export const debriefRemedies = messages('debrief-remedies', {
  losesNothing: (setting: Value) => `With ${setting}, the same faults lose nothing.`,
  avoids: (setting: Value) => `With ${setting}, this does not happen.`,
  shortens: (setting: Value, shorter: Value, longer: Value) =>
    `With ${setting}, the wait is ${shorter} instead of ${longer}.`,
  stillIn: (partition: Value) => `Another partition, ${partition}, is still affected.`,
  notInKafka: 'Real Kafka cannot do this.',
  orderedPrice:
    'This run lets a message overtake another on the same connection, which TCP prevents. With the simulator’s setting orderedConnections=true, this does not happen.',
  acksAllPrice: 'The price is that each write waits for the slowest in-sync replica.',
  idempotencePrice:
    'The price is that the producer needs acks=all, retries and at most 5 requests in flight.',
  uncleanPrice:
    'The price is that the new leader can lack acknowledged records, which are then lost.',
  cleanPrice:
    'The price is that the partition stays offline until an eligible replica returns. If they all crashed, the last leader is elected, even if it has lost records.',
  higherMinIsrPrice: (count: Value) =>
    `The price is that acks=all writes are rejected while fewer than ${count} replicas are in sync.`,
  lowerMinIsrPrice: (count: number) =>
    `The price is that an acknowledged record can be on only ${count} ${count === 1 ? 'broker' : 'brokers'}, and be lost with ${count === 1 ? 'it' : 'them'}.`,
  lagTimePrice: (time: Value) =>
    `The price is that any follower that stalls for ${time} can leave the ISR, so fewer copies are kept and writes are rejected more often.`,
  metadataAgePrice: (time: Value) =>
    `The price is that each consumer goes back to the leader, and requests metadata, every ${time}.`,
  duplicates: 'A retry also writes a record twice, which only an idempotent producer avoids.',
  costsWrites: 'In this run, writes then wait longer or fail.',
});
