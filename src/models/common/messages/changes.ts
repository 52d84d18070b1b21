import { messages, type Value } from '#i18n/messages';

/** Numbers and states that a command would change, or has changed, each before and after. */
export const changes = messages('changes', {
  change: (name: Value, before: Value, after: Value) => `${name} goes from ${before} to ${after}`,
  none: 'none',
  lastKnownLeader: 'last known leader',
  recovering: 'leader state',
  isRecovering: 'recovering',
  isRecovered: 'recovered',
  eligible: 'the set of eligible leader replicas',
  highWatermark: 'high watermark',
  voters: 'the number of connected voters',
  broker: (broker: Value) => `broker ${broker}`,
  endOf: (broker: Value) => `broker ${broker}’s log end offset`,
  theController: 'the controller',
  fenced: 'the set of fenced brokers',
  waiting: 'the number of waiting requests',
  clock: (ms: Value) => `the clock advances by ${ms}`,
  link: (from: Value, to: Value, was: Value, is: Value) =>
    `link from ${from} to ${to} goes from ${was} to ${is}`,
  linkBothWays: (one: Value, other: Value, was: Value, is: Value) =>
    `link ${one}–${other} goes from ${was} to ${is}`,
  client: 'client',
  controller: 'controller',
  delayed: (state: Value, delay: Value) => `${state}, ${delay}`,
});
