import { messages } from '#i18n/messages';

/** The words of this lesson's guide. */
export const texts = messages('retries-and-idempotence', {
  retryElsewhereNudge:
    'Where does the retry go as things are? What makes the controller elect another leader?',
  transition:
    'That is how one partition is replicated. Part 2 applies the same rules to a cluster, where many partitions share each broker.',
});
