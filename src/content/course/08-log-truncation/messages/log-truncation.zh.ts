import type { Translation } from '#i18n/messages';
import type { texts as english } from './log-truncation';

export const texts: Translation<typeof english> = {
  truncateNudge:
    '只有 follower 才会截断，而且只截断 leader 没有的记录。broker 2 怎样才会有这样一条记录？',
  transition: '截断只删除了未提交的记录，因为新 leader 来自 ISR。但有时已经没有 ISR 成员可以当选。',
};
