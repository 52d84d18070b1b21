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
});
