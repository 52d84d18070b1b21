import type { Translation } from '../../../../i18n/messages';
import type { configuration as english } from './configuration';

export const configuration: Translation<typeof english> = {
  myRun: '我的运行',
  aRunKeepsIts: '一次运行的设置不会变。在这里修改后另开一次运行：原来的不会丢失。',
  giveTheSameCommands: '再下同样的命令',
  theRun: '这次运行',
  startARunWith: '用这些设置开始运行',
  routineShown: '，显示例行事件',
};
