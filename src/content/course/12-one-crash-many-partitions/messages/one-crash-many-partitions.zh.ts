import type { Translation } from '#i18n/messages';
import type { texts as english } from './one-crash-many-partitions';

export const texts: Translation<typeof english> = {
  onlyOneBelowMinIsrNudge:
    '比较这三列的 ISR。orders-1 的 ISR 中，哪个成员是另外两个分区可以缺少的？',
  transition: '崩溃是意外。更多时候是你主动停止 broker，这时的节奏由你掌握。',
};
