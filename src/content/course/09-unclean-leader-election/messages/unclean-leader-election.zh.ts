import type { Translation } from '#i18n/messages';
import type { texts as english } from './unclean-leader-election';

export const texts: Translation<typeof english> = {
  electWithoutLossNudge: '哪些副本当选不会丢失记录？controller 又会选其中的哪一个？',
  transition:
    '你已经看到了丢失已确认记录的两种方式。相反的情况也会发生：看似失败的写入可能被保存两次。',
};
