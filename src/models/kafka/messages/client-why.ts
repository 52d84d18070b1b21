import { messages, type Value } from '#i18n/messages';

/** What a selected producer or consumer is waiting for. */
export const clientWhy = messages('client-why', {
  staleLeader: (broker: Value) =>
    `The client still takes broker ${broker} for the leader, because elections are not announced to clients.`,
  nothingPending: 'The producer has no pending records.',
  blocked: (value: Value) =>
    `send() blocks on ${value} until the producer has metadata and room in its buffer.`,
  awaitsResponse: (value: Value, broker: Value) =>
    `The producer is waiting for broker ${broker} to acknowledge ${value}.`,
  awaitsLeader: (value: Value) =>
    `Record ${value} stays in the queue until the producer can connect to a leader. Waiting uses no retries.`,
  queued: (value: Value) => `Record ${value} is the next to leave the producer’s queue.`,
  backsOff: (value: Value, error: Value) =>
    `The producer is backing off after ${error}, and will then resend ${value}.`,
  notPolling: 'The consumer does nothing until the application calls poll().',
  stopped: (exception: Value) =>
    `poll() threw ${exception}, and the application stopped. Seek or poll again to continue.`,
  findsLeader: 'The consumer has no connection to a leader, so poll() returns no records.',
  resets: (broker: Value) => `The consumer has no position and asks broker ${broker} for one.`,
  validates: (broker: Value, offset: Value) =>
    `The consumer checks whether the log of broker ${broker} was truncated below offset ${offset}.`,
  fetches: (broker: Value, offset: Value) =>
    `The consumer is fetching from broker ${broker}, starting at offset ${offset}.`,
  awaitsRecords: (broker: Value, offset: Value) =>
    `The consumer is waiting for the high watermark of broker ${broker} to pass offset ${offset}.`,
});
