import type { Translation } from '#i18n/messages';
import type { texts as english } from './topic-across-brokers';

export const texts: Translation<typeof english> = {
  offlineLabel: 'audit-1 已离线',
  offlineNudge: '看看 audit-1 这一列。哪些 broker 能成为它的 leader，哪些不能？',
  onlineLabel: '每个分区又都有了 leader',
  onlineNudge: 'audit-1 的哪个副本确定拥有每一条已提交的记录？',
  transition:
    '一个 broker 是某些分区的 leader，又是另一些分区的 follower，所以一次崩溃会同时造成几种不同的故障。',
};
