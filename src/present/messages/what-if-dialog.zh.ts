import type { Translation } from '#i18n/messages';
import type { whatIfDialog as english } from './what-if-dialog';

export const whatIfDialog: Translation<typeof english> = {
  aboutLesson: (title) => `这些问题针对“${title}”。`,
  aboutSeenLesson: (title) => `修改配置项会重放“${title}”。故障则加在它的开头。`,
  whichChoice: '这个问题针对上一次决策的哪个选项？',
  questionAbout: (title, question) => `${title}：${question}`,
  settingsButton: '配置项',
  withSettingLabel: '同时修改一个配置项',
  noSettingOption: '不修改',
};
