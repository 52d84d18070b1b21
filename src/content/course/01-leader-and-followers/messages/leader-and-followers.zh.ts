import type { Translation } from '#i18n/messages';
import type { texts as english } from './leader-and-followers';

export const texts: Translation<typeof english> = {
  fallBehindNudge: '是 leader 推送记录，还是 follower 主动索取？broker 2 要靠什么才能跟上？',
  transition:
    '在 follower 复制一条记录之前，一次崩溃就可能让它丢失。那么 Kafka 什么时候才认为一条记录是安全的？',
};
