import type { Translation } from '#i18n/messages';
import type { texts as english } from './follower-rejoins-the-isr';

export const texts: Translation<typeof english> = {
  leavesLabel: 'broker 2 离开了 ISR，进程仍在',
  leavesNudge: 'controller 凭什么判断一个 broker 不在了？它能知道进程是否已经结束吗？',
  rejoinsLabel: 'broker 2 回到了 ISR',
  rejoinsNudge: 'follower 重新加入之前，controller 和 leader 各自需要从它那里收到什么？',
  transition:
    '到目前为止，出故障的都是 follower。当 leader 出故障时，controller 根据 ISR 决定谁可以接替。',
};
