import type { Translation } from '#i18n/messages';
import type { texts as english } from './acks-and-min-isr';

export const texts: Translation<typeof english> = {
  twoCopiesLabel: '又可以有两份拷贝',
  twoCopiesNudge: 'acks=all 会把记录复制到哪些副本？现在这样的副本有几个？',
  acknowledgedLabel: '一条 acks=all 记录得到确认',
  acknowledgedNudge: '被拒绝的那次写入怎么样了？leader 保留它了吗？',
  transition:
    '使用 acks=all 时，写入要等待整个 ISR。如果不把卡住的 follower 移除，它就会永远阻塞这个分区。',
};
