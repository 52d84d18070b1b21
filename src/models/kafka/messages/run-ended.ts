import { messages, type Value } from '#i18n/messages';

/** Event sentences for “run until”: how much time passed, and whether the condition was met. */
export const runEnded = messages('run-ended', {
  metTime: 'The clock has reached the chosen time.',
  metIsr: (isr: Value, before: Value) => `The ISR has changed from ${before} to ${isr}.`,
  metLeader: (leader: Value) => `Broker ${leader} is now the leader.`,
  metHighWatermark: (highWatermark: Value, before: Value) =>
    `The high watermark has moved from ${before} to ${highWatermark}.`,
  metSettled: 'The cluster is idle except for background traffic.',
  limitTime: (remaining: Value) => `The chosen time is still ${remaining} away.`,
  limitIsr: (isr: Value) => `The ISR is still ${isr}.`,
  limitLeader: (leader: Value) => `Broker ${leader} is still the leader.`,
  limitHighWatermark: (highWatermark: Value) => `The high watermark is still ${highWatermark}.`,
  limitSettled: 'The cluster is not idle yet.',
  noIsrChanged: 'None of the ISRs has changed.',
  noLeaderChanged: 'None of the leaders has changed.',
  noHighWatermarkMoved: 'None of the high watermarks has moved.',
  metNoLeader: 'The partition now has no leader.',
  limitReached: (limit: Value) => `The clock stops at the limit of ${limit}.`,
  limitNoLeader: 'The partition still has no leader.',
  // The events of commands/awaited-events.ts, by kind.
  appendMet: (broker: Value) => `Broker ${broker} has appended records to its log.`,
  appendUnmet: 'No broker has appended a record.',
  appendUnmetByBroker: (broker: Value) => `Broker ${broker} has not appended a record.`,
  acknowledgementMet: (broker: Value) => `A write to broker ${broker} has been acknowledged.`,
  acknowledgementUnmet: 'No write has been acknowledged.',
  acknowledgementUnmetByBroker: (broker: Value) =>
    `No write to broker ${broker} has been acknowledged.`,
  rejectionMet: (broker: Value) =>
    `A request to or from broker ${broker} has been rejected or has failed.`,
  rejectionUnmet: 'No request has been rejected, and no write has failed.',
  rejectionUnmetByBroker: (broker: Value) =>
    `No request to or from broker ${broker} has been rejected, and no write to that broker has failed.`,
  truncationMet: (broker: Value) => `Broker ${broker} has truncated its log.`,
  truncationUnmet: 'No broker has truncated its log.',
  truncationUnmetByBroker: (broker: Value) => `Broker ${broker} has not truncated its log.`,
  isrProposalMet: (broker: Value) => `The leader has proposed an ISR change for broker ${broker}.`,
  isrProposalUnmet: 'No leader has proposed an ISR change.',
  isrProposalUnmetByBroker: (broker: Value) =>
    `No leader has proposed an ISR change for broker ${broker}.`,
  isrShrinkMet: (broker: Value) => `Broker ${broker} has left the ISR.`,
  isrShrinkUnmet: 'No broker has left the ISR.',
  isrShrinkUnmetByBroker: (broker: Value) => `Broker ${broker} has not left the ISR in that time.`,
  isrExpandMet: (broker: Value) => `Broker ${broker} has joined the ISR.`,
  isrExpandUnmet: 'No broker has joined the ISR.',
  isrExpandUnmetByBroker: (broker: Value) =>
    `Broker ${broker} has not joined the ISR in that time.`,
  electionMet: (broker: Value) => `Broker ${broker} has been elected leader.`,
  electionUnmet: 'No leader has been elected in that time.',
  electionUnmetByBroker: (broker: Value) =>
    `Broker ${broker} has not been elected leader in that time.`,
  roleChangeMet: (broker: Value) => `Broker ${broker} has learned its role in a new leader epoch.`,
  roleChangeUnmet: 'No broker has learned of a new leader epoch.',
  roleChangeUnmetByBroker: (broker: Value) =>
    `Broker ${broker} has not learned of a new leader epoch.`,
  fencedMet: (broker: Value) => `The controller has fenced broker ${broker}.`,
  fencedUnmet: 'The controller has not fenced any broker in that time.',
  fencedUnmetByBroker: (broker: Value) =>
    `The controller has not fenced broker ${broker} in that time.`,
  unfencedMet: (broker: Value) => `The controller has unfenced broker ${broker}.`,
  unfencedUnmet: 'The controller has not unfenced any broker in that time.',
  unfencedUnmetByBroker: (broker: Value) =>
    `The controller has not unfenced broker ${broker} in that time.`,
  shutdownMet: (broker: Value) => `Broker ${broker} has completed its controlled shutdown.`,
  shutdownUnmet: 'No broker has completed a controlled shutdown.',
  shutdownUnmetByBroker: (broker: Value) =>
    `Broker ${broker} has not completed a controlled shutdown.`,
  rejectionMetWithoutBroker: 'A request has been rejected, or a write has failed.',
});
