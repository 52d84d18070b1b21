import { messages } from '#i18n/messages';

/** How the rest of the site names the log reader. */
export const logsTool = messages('logs-tool', {
  title: 'Read your logs',
  invitation: 'See what your broker logs say happened',
  summary: 'See what your broker logs say happened in an incident.',
  action: 'Open your logs',
  messagesAction: 'Look up an error',
  messagesTitle: 'Errors, log messages and alerts',
  messagesSummary: 'Look up what an error or a log line means, and what to do about it.',
});
