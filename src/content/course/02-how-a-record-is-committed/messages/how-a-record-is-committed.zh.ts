import type { Translation } from '#i18n/messages';
import type { texts as english } from './how-a-record-is-committed';

export const texts: Translation<typeof english> = {
  writeWaitsLabel: '一条 acks=all 记录正在等待',
  writeWaitsNudge: '高水位在等谁？leader 又是怎样得知它们的进度的？',
  commitLabel: '这条记录已提交',
  commitNudge: '高水位还在等谁的拉取？',
  transition: '消费者总是等待提交。生产者可以选择是否等待，这个选择决定了它可能丢失什么。',
};
