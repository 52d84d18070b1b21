import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('unclean-leader-election', {
  electWithoutLossNudge:
    'Which replicas can be elected without losing a record, and which of them does the controller pick?',
  transition:
    'You have now seen two ways to lose an acknowledged record. The opposite can happen too: a write that seems to fail can be stored twice.',
});
