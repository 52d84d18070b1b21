import { messages, type Value } from '#i18n/messages';

/** What the essay's figures say while they play, in the shop's words. */
export const story = messages('story', {
  sent: (order: Value) => `The shop sends order ${order}.`,
  resent: (order: Value) => `The shop sends ${order} again.`,
  saved: 'The shop hears “saved”.',
  rejected: 'Too few brokers are in sync, so the shop has to keep trying.',
  timedOut: 'The shop gives up on this attempt.',
  read: (order: Value) => `The warehouse reads ${order}.`,
  crashes: (brokers: Value, count: Value) => `${brokers} ${count === 1 ? 'crashes' : 'crash'}.`,
  losesPower: (brokers: Value) => `The power fails at ${brokers}. What was only in memory is gone.`,
  losesDisk: (brokers: Value) => `${brokers} crashes, and loses everything on its disk.`,
  restarts: (brokers: Value, count: Value) => `${brokers} ${count === 1 ? 'restarts' : 'restart'}.`,
  isolated: (brokers: Value, count: Value) => `${brokers} ${count === 1 ? 'is' : 'are'} cut off.`,
  linkFails: (broker: Value, peer: Value) =>
    `The link between brokers ${broker} and ${peer} fails.`,
  responsesLost: 'Nothing that the leader says reaches the shop.',
  stalls: 'The leader’s link to the controller stalls.',
  delivers: 'The network delivers what it has been holding.',
  repaired: 'The network is repaired.',
  elected: (broker: Value) => `Broker ${broker} becomes the leader.`,
  electedDead: (broker: Value) =>
    `Broker ${broker} is named leader, since nobody has noticed its crash yet.`,
  replaced: (former: Value, broker: Value) =>
    `Broker ${former} is given up for dead, and broker ${broker} takes over.`,
  recognized: 'The leader has recognized the repeat, and just says “saved”.',
  asksForEpoch: (broker: Value, epoch: Value, order: Value) =>
    `Broker ${broker} asks how far epoch ${epoch} goes. In the leader’s log, it ends after ${order}.`,
  lostByHaste: (orders: Value) =>
    `The logs agree again, but the shop’s impatience has cost it ${orders}.`,
  wasAccepted: 'The proposal was accepted.',
  wasRejected: 'The proposal was rejected.',
  stopsWaiting: (brokers: Value) => `After a while, the leader stops waiting for ${brokers}.`,
  leaderless: 'Nobody may lead, so the shop is closed.',
  leaves: (brokers: Value, count: Value) =>
    `${brokers} ${count === 1 ? 'leaves' : 'leave'} the ISR.`,
  proposes: (leader: Value, brokers: Value) =>
    `Broker ${leader} asks the controller to drop ${brokers}.`,
  drops: (leader: Value, brokers: Value) =>
    `Broker ${leader} stops waiting for ${brokers}, on its own authority.`,
  fenced: 'The controller rejects the proposal, which comes from an old epoch.',
  copies: (brokers: Value, orders: Value, count: Value) =>
    `${brokers} ${count === 1 ? 'copies' : 'copy'} ${orders}.`,
  deletes: (brokers: Value, orders: Value, count: Value) =>
    `${brokers} ${count === 1 ? 'deletes' : 'delete'} ${orders} to match the leader.`,
  truncatesToWatermark: (brokers: Value, orders: Value, count: Value) =>
    `${brokers} ${count === 1 ? 'deletes' : 'delete'} ${orders}, beyond the high watermark that ${count === 1 ? 'it remembers' : 'they remember'}.`,
  kept: (order: Value) => `Order ${order} is safe.`,
  keptAfter: (order: Value, seconds: Value) =>
    `Order ${order} is safe. The customer waited ${seconds} seconds.`,
  lost: (orders: Value, count: Value) =>
    `The shop heard “saved”, but ${orders} ${count === 1 ? 'is' : 'are'} gone.`,
  duplicated: (order: Value) => `The customer ordered once, and ${order} is in the log twice.`,
  blocked: (order: Value) => `Nothing is lost, but the shop cannot take order ${order}.`,
  neverRead: 'The warehouse never saw it.',
  wasRead: 'The warehouse has shipped the order.',
});
