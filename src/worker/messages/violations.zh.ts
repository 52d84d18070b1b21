import type { Translation } from '#i18n/messages';
import type { violations as english } from './violations';

export const violations: Translation<typeof english> = {
  noReason: '这次运行没有显示是什么导致了这种情况。',
  followsGap: '到此为止，Kafka 的一个已知缺口还违反了另一条不变式。',
  lost: (count) => `已有 ${count} 条已确认的记录丢失。`,
  mayBeLost: '已确认的记录可能丢失。',
  noneLost: '到目前为止，没有已确认的记录丢失。',
};
