import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('follower-leaves-the-isr', {
  removedByLeaderNudge:
    'The controller watches heartbeats, and the leader watches lag. When does a follower count as lagging?',
  transition:
    'Writes work again, but with one copy fewer. The partition gets that copy back only when the follower returns to the ISR.',
});
