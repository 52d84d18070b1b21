import type { Translation } from '../../i18n/messages';
import type { whatIfDialog as english } from './what-if-dialog';

export const whatIfDialog: Translation<typeof english> = {
  settingsButton: '配置项',
  withSettingLabel: '同时修改一个配置项',
  noSettingOption: '不修改',
};
