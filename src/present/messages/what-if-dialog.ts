import { messages } from '../../i18n/messages';

export const whatIfDialog = messages('what-if-dialog', {
  settingsButton: 'Settings',
  withSettingLabel: 'Also change a setting',
  noSettingOption: 'No change',
});
