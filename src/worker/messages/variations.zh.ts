import type { Translation } from '../../i18n/messages';
import type { variations as english } from './variations';

export const variations: Translation<typeof english> = {
  singleMessages: '这次运行包含针对单条消息的命令，而改动后的运行不会有同样的消息',
  noCommand: (position) => `这次运行在位置 ${position} 没有命令`,
  notAFault: (type) => `${type} 不是已生效的故障或运维命令`,
  noRepair: (type) => `${type} 没有对应的修复，所以没有持续时间`,
  noNumber: (type, field) => `${type} 没有数字字段“${field}”`,
  notATime: (time) => `${time} 不是从 0 起的整数毫秒`,
};
