import { messages, type Value } from '../../../i18n/messages';

/** Numbers and states that a command would change, or has changed, each before and after. */
export const changes = messages('changes', {
  change: (name: Value, before: Value, after: Value) => `${name} ${before} → ${after}`,
  none: 'none',
  lastKnownLeader: 'last known leader',
  recovering: 'recovering',
  yes: 'yes',
  no: 'no',
  broker: (broker: Value) => `broker ${broker}`,
  endOf: (broker: Value) => `broker ${broker}’s LEO`,
  theController: 'the controller',
  fenced: 'fenced',
  waiting: 'waiting requests',
  clock: (ms: Value) => `clock + ${ms}`,
  link: (from: Value, to: Value, was: Value, is: Value) => `link ${from} → ${to}: ${was} → ${is}`,
  linkBothWays: (one: Value, other: Value, was: Value, is: Value) =>
    `link ${one}–${other}: ${was} → ${is}`,
  client: 'client',
  controller: 'controller',
  delayed: (state: Value, delay: Value) => `${state}, ${delay}`,
});
