import type { Translation } from '#i18n/messages';
import type { variations as english } from './variations';

export const variations: Translation<typeof english> = {
  singleMessages: '这次运行包含针对单条消息的命令，而改动后的运行不会有同样的消息',
  cannotEditFault: (reason) => `无法修改这个故障，因为${reason}。`,
  faultsCollide: '那样会有一个故障不起作用，例如让已经停止的 broker 崩溃',
  endsBeforeStart: '修复会早于故障开始',
  tooLate: '一次运行不能持续那么久',
  noFault: (position) => `这次运行在位置 ${position} 没有故障`,
  noCommand: (position) => `这次运行在位置 ${position} 没有命令`,
  notAFault: (type) => `${type} 不是已生效的故障或运维命令`,
  noRepair: (type) => `${type} 没有对应的修复，所以没有持续时间`,
  noNumber: (type, field) => `${type} 没有数字字段“${field}”`,
  notATime: (time) => `${time} 不是从 0 起的整数毫秒`,
};
