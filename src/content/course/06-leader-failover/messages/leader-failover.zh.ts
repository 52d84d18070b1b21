import type { Translation } from '#i18n/messages';
import type { texts as english } from './leader-failover';

export const texts: Translation<typeof english> = {
  thirdInLineNudge: 'controller 什么时候发起选举？它会选哪个 ISR 成员？',
  transition:
    '这个 leader 确实崩溃了。但 controller 只能看到心跳缺失，所以它也可能替换一个仍在运行的 leader。',
};
