import { messages, type Value } from '#i18n/messages';

/** What “run until” asks for when it waits for an event, by the event's kind. */
export const runUntilEvent = messages('run-until-event', {
  append: (limit: Value) => `Run until a broker appends records, for up to ${limit}.`,
  appendOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} appends records, for up to ${limit}.`,
  acknowledgement: (limit: Value) => `Run until a write is acknowledged, for up to ${limit}.`,
  acknowledgementOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} acknowledges a write, for up to ${limit}.`,
  rejection: (limit: Value) =>
    `Run until a request is rejected or a write fails, for up to ${limit}.`,
  rejectionOfBroker: (broker: Value, limit: Value) =>
    `Run until a request to or from broker ${broker} is rejected or fails, for up to ${limit}.`,
  truncation: (limit: Value) => `Run until a broker truncates its log, for up to ${limit}.`,
  truncationOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} truncates its log, for up to ${limit}.`,
  isrProposal: (limit: Value) => `Run until the leader proposes an ISR change, for up to ${limit}.`,
  isrProposalOfBroker: (broker: Value, limit: Value) =>
    `Run until the leader proposes an ISR change for broker ${broker}, for up to ${limit}.`,
  isrShrink: (limit: Value) => `Run until the ISR shrinks, for up to ${limit}.`,
  isrShrinkOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} leaves the ISR, for up to ${limit}.`,
  isrExpand: (limit: Value) => `Run until the ISR expands, for up to ${limit}.`,
  isrExpandOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} joins the ISR, for up to ${limit}.`,
  election: (limit: Value) => `Run until a leader is elected, for up to ${limit}.`,
  electionOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} is elected leader, for up to ${limit}.`,
  roleChange: (limit: Value) =>
    `Run until a broker learns its role in a new leader epoch, for up to ${limit}.`,
  roleChangeOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} learns its role in a new leader epoch, for up to ${limit}.`,
  fenced: (limit: Value) => `Run until the controller fences a broker, for up to ${limit}.`,
  fencedOfBroker: (broker: Value, limit: Value) =>
    `Run until the controller fences broker ${broker}, for up to ${limit}.`,
  unfenced: (limit: Value) => `Run until the controller unfences a broker, for up to ${limit}.`,
  unfencedOfBroker: (broker: Value, limit: Value) =>
    `Run until the controller unfences broker ${broker}, for up to ${limit}.`,
  shutdown: (limit: Value) => `Run until a controlled shutdown completes, for up to ${limit}.`,
  shutdownOfBroker: (broker: Value, limit: Value) =>
    `Run until broker ${broker} completes a controlled shutdown, for up to ${limit}.`,
  writtenChoice: (condition: Value) => `${condition} (as in the file)`,
});
