import { messages, type Value } from '#i18n/messages';

/** The fields of a completed request, and notes on lost records and failed writes. */
export const requestFacts = messages('request-facts', {
  values: 'values',
  sentTo: 'sent to',
  broker: (broker: Value) => `broker ${broker}`,
  sent: 'sent',
  offsets: 'offsets',
  none: 'none',
  range: (first: Value, last: Value) => `${first} to ${last}`,
  outcome: 'outcome',
  pending: 'pending',
  acknowledged: 'acknowledged',
  refused: 'rejected',
  unknown: 'unknown',
  fenced: 'fenced',
  unanswered: 'no response',
  lost: 'lost',
  wasCommitted: (value: Value, offset: Value, broker: Value, highWatermark: Value) =>
    `Record ${value} at offset ${offset} was committed, but broker ${broker}’s high watermark is now only ${highWatermark}.`,
  isLost: (values: Value, offset: Value, leader: Value) =>
    `The write of ${values} was acknowledged at offset ${offset} but has been lost. The latest leader, broker ${leader}, does not have it.`,
  isBack: (values: Value, offset: Value, leader: Value) =>
    `The write of ${values} was acknowledged at offset ${offset}, was lost, and has reappeared. The latest leader, broker ${leader}, has it.`,
  leaderDecides: '“the leader’s log is the source of truth”',
  oneCopy:
    'With acks=1, the leader responds after its own append, even if no follower has the record.',
});
