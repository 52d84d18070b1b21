import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('leader-failover', {
  thirdInLineNudge: 'When does the controller hold an election, and which ISR member does it pick?',
  transition:
    'That leader had really crashed. But the controller sees only missing heartbeats, so it can also replace a leader that is still running.',
});
