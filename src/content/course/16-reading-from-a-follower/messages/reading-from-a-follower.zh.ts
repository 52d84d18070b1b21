import type { Translation } from '#i18n/messages';
import type { texts as english } from './reading-from-a-follower';

export const texts: Translation<typeof english> = {
  staleReplicaLabel: '只有 broker 3 离开了 ISR，消费者仍从它读取',
  staleReplicaNudge: 'broker 3 要连得上谁才能留在 ISR？又要连得上谁才能为消费者服务？',
  backToLeaderLabel: '消费者已离开 broker 3',
  backToLeaderNudge: '消费者不会检查 ISR。在这一课里，之前是什么让它回退到 leader 的？',
  transition:
    '每个副本一直留在创建它的 broker 上。最后一课要迁移一个副本，用的仍是同样的拉取和同样的 ISR。',
};
