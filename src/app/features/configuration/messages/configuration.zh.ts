import type { Translation } from '#i18n/messages';
import type { configuration as english } from './configuration';

export const configuration: Translation<typeof english> = {
  acksOfCommands: '写入命令的 acks',
  myRun: '我的运行',
  settingsNote: '一次运行的设置不会变。在这里修改后另开一次运行：原来的不会丢失。',
  replayCommands: '再下同样的命令',
  wholeRunField: '这次运行',
  startRunButton: '用这些设置开始运行',
  backgroundTrafficSuffix: '，显示后台流量',
};
