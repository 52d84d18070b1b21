import { messages } from '#i18n/messages';

export const whatIfDialog = messages('what-if-dialog', {
  aboutLesson: (title: string) => `These questions are about “${title}”.`,
  aboutSeenLesson: (title: string) =>
    `A setting replays “${title}”. A fault is added at its start.`,
  whichChoice: 'Which choice of the last decision is the question about?',
  questionAbout: (title: string, question: string) => `${title}: ${question}`,
  settingsButton: 'Settings',
  withSettingLabel: 'Also change a setting',
  noSettingOption: 'No change',
});
