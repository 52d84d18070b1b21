import { messages } from '#i18n/messages';

/** The page that lists the tools for a real cluster. */
export const yourCluster = messages('your-cluster', {
  lead: 'Bring your own settings, logs or error. They stay in this browser.',
});
