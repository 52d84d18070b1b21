import type { Translation } from '#i18n/messages';
import type { texts as english } from './deposed-leader-is-fenced';

export const texts: Translation<typeof english> = {
  deposedLabel: 'broker 2 已被取代，但并不知情',
  deposedNudge: 'controller 怎样发现 leader 不在了？这个 leader 又是从哪里得知继任者的？',
  writeFailsLabel: '向 broker 2 的 acks=all 写入有了结果',
  writeFailsNudge: '生产者现在向哪个 broker 写入？你想测试的又是哪一个？',
  transition:
    '被罢免的 leader 可能留有新 leader 从未收到的记录。它必须先删除这些记录，才能作为 follower 继续复制。',
};
