import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('leader-imbalance', {
  preferredLeadersNudge:
    'Which replicas can be elected at all? And does leadership move back by itself?',
  transition:
    'So far, every disk has worked. When one fails, a broker can keep running and still lose some of its replicas.',
});
