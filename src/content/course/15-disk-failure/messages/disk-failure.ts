import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('disk-failure', {
  diskBackNudge: 'Why did broker 3 halt, and what would it find if it started now?',
  transition:
    'To survive the loss of a whole zone, you put each replica in a different zone. That is safer, but traffic between zones costs money.',
});
