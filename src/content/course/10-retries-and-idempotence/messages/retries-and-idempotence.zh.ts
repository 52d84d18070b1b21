import type { Translation } from '#i18n/messages';
import type { texts as english } from './retries-and-idempotence';

export const texts: Translation<typeof english> = {
  retryElsewhereNudge: '照现在的情况，重试会发到哪里？什么会让 controller 另选 leader？',
  transition:
    '以上就是一个分区的复制过程。第二部分把同样的规则用于集群，其中许多分区共用每个 broker。',
};
