import type { Translation } from '#i18n/messages';
import type { partitionChoice as english } from './partition-choice';

export const partitionChoice: Translation<typeof english> = {
  label: '分区',
  choose: '请选择',
  needsPartition: '这里一次只显示一个分区。',
};
