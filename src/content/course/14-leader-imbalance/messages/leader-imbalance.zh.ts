import type { Translation } from '#i18n/messages';
import type { texts as english } from './leader-imbalance';

export const texts: Translation<typeof english> = {
  preferredLeadersNudge: '哪些副本才有资格当选？leader 身份会自己回去吗？',
  transition:
    '到目前为止，每块磁盘都正常。一块磁盘出故障时，broker 可能继续运行，却失去一部分副本。',
};
