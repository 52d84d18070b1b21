import { messages, type Value } from '../../i18n/messages';

/** A request that is over, field by field, a record that was committed, and how far a preview looks. */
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
  refused: 'refused',
  unknown: 'unknown',
  fenced: 'fenced',
  unanswered: 'unanswered',
  lost: 'lost',
  wasCommitted: (value: Value, offset: Value, broker: Value, highWatermark: Value) =>
    `Record ${value} at offset ${offset} was committed, but the high watermark of broker ${broker} is only ${highWatermark} now and does not cover it.`,
  isLost: (values: Value, offset: Value, leader: Value) =>
    `The write of ${values} was acknowledged at offset ${offset} and is lost: the newest leader, broker ${leader}, does not have it.`,
  isBack: (values: Value, offset: Value, leader: Value) =>
    `The write of ${values} was acknowledged at offset ${offset}, was lost, and is back: the newest leader, broker ${leader}, has it.`,
  leaderDecides: '“the leader’s log decides”',
  oneCopy: 'With acks=1 a broker answers after its own append, whether or not another has a copy.',
  writeFails: (error: Value) => `a write ends with ${error}`,
  looksAhead: (time: Value) => `One looks ${time} ahead, no further.`,
});
