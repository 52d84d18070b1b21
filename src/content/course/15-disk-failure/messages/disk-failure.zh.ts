import type { Translation } from '#i18n/messages';
import type { texts as english } from './disk-failure';

export const texts: Translation<typeof english> = {
  diskBackNudge: 'broker 3 为什么退出？如果现在启动，它会遇到什么？',
  transition:
    '为了应对整个可用区的故障，你会把每个副本放在不同的可用区。这样更安全，但跨可用区的流量要花钱。',
};
