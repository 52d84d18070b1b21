import { messages } from '#i18n/messages';

/** How the rest of the site names the check. */
export const checkTool = messages('check-tool', {
  title: 'Check a configuration',
  invitation: 'Check whether your configuration can lose data',
  summary: 'Find out whether your own configuration can lose data.',
  action: 'Enter your configuration',
});
