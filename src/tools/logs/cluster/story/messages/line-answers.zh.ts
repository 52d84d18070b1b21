import { number } from '#i18n/format';
import type { Translation } from '#i18n/messages';
import type { lineAnswers as english } from './line-answers';

/** Chinese of line-answers.ts. */
export const lineAnswers: Translation<typeof english> = {
  title: '这些行的含义',
  folded: (count) => `日志中的常见消息（${number(count)}）`,
  state: (partition, leader, isr, replicas) =>
    `最后一次看到时，${partition} 的 leader 是 ${leader}，${replicas === null ? '' : `副本是 ${replicas}，`}ISR 是 ${isr}。`,
  offline: (partition) => `最后一次看到时，${partition} 没有 leader。`,
  notDescribed: (partition) => `输出中没有 ${partition}。`,
  fullDirectory: (directory) => `日志目录 ${directory} 因为已满而发生故障。`,
};
