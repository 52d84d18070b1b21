import type { Translation } from '#i18n/messages';
import type { texts as english } from './moving-a-replica';

export const texts: Translation<typeof english> = {
  movedLabel: '副本已在限流下迁移',
  movedNudge: '副本放在哪里由哪个节点决定？迁移之后完整的副本列表应该是什么？',
  unthrottledLabel: '没有留下限流',
  unthrottledNudge: '限流会随重新分配一起结束吗？你是在哪个节点上设置它的？',
  transition:
    '教程到此结束。follower 拉取数据，高水位跟随最慢的 ISR 成员，controller 决定谁是 leader、谁处于同步状态。现在看看这些规则对你自己的集群意味着什么。',
};
