import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('moving-a-replica', {
  movedLabel: 'The replica has moved under a throttle',
  movedNudge:
    'Which node decides where replicas are? What should the whole replica list be afterwards?',
  unthrottledLabel: 'No throttle is left',
  unthrottledNudge: 'Does a throttle end with its reassignment? Which node did you give it to?',
  transition:
    'That is the whole course. Followers fetch, the high watermark follows the slowest ISR member, and the controller decides who leads and who is in sync. Now see what those rules mean for your own cluster.',
});
