import { messages } from '#i18n/messages';

/** The rules page. */
export const rules = messages('rules', {
  source: 'Source:',
});
