import type { Translation } from '#i18n/messages';
import type { commandForm as english } from './command-form';

export const commandForm: Translation<typeof english> = {
  brokerChoice: (id) => `broker ${id}`,
  controllerChoice: 'controller',
  clientChoice: '客户端',
  emptyChoice: '未填',
  emptyRecord: (place, count) => `${count} 条记录中的第 ${place} 条是空的：请去掉多余的逗号`,
  tooManyRecords: (count, most) => `有 ${count} 条记录，一个批次最多 ${most} 条`,
  recordTooLong: (length, most) => `一条记录有 ${length} 个字符，最多 ${most} 个`,
  textTooLong: (length, most) => `有 ${length} 个字符，最多 ${most} 个`,
};
