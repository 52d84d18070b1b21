import { messages, type Value } from '#i18n/messages';

/** The explanation of a selected producer or consumer. */
export const explainClient = messages('explain-client', {
  nothingProduced: 'The producer has not sent any records yet.',
  whenAcknowledged:
    'With acks=1 the leader responds after its own append. With acks=all it waits for the in-sync replicas.',
  latestRequest: (count: Value) =>
    `This is the latest produce request. Requests sent so far: ${count}.`,
  noLeader: 'Consumers cannot read from a leader, because the partition has none.',
  nothingVisible: 'Consumers cannot see any records yet, because the high watermark is 0.',
  visibleBelow: (offset: Value) =>
    `Consumers can see the records below offset ${offset}, the high watermark.`,
  whyNot: (reason: Value, remedy: Value) => `${reason}; ${remedy}.`,
});
