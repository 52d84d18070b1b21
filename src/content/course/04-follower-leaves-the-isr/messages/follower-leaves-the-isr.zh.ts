import type { Translation } from '#i18n/messages';
import type { texts as english } from './follower-leaves-the-isr';

export const texts: Translation<typeof english> = {
  removedByLeaderNudge: 'controller 看的是心跳，leader 看的是滞后。follower 在什么情况下才算滞后？',
  transition: '写入恢复了，但少了一个副本。只有 follower 回到 ISR，分区才能找回这个副本。',
};
