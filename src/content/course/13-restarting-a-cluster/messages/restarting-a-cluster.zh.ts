import type { Translation } from '#i18n/messages';
import type { texts as english } from './restarting-a-cluster';

export const texts: Translation<typeof english> = {
  firstStoppedLabel: 'broker 1 已关闭',
  firstStoppedNudge: '现在每个分区都能缺少 broker 1 吗？哪种停止方式会先交出 leader 身份？',
  firstBackLabel: 'broker 1 已恢复',
  firstBackNudge: 'broker 1 上的分区还能再失去几个同步副本？',
  secondStoppedLabel: 'broker 2 已关闭',
  secondStoppedNudge: '还有分区副本不足吗？这对下一个 broker 意味着什么？',
  secondBackLabel: 'broker 2 已恢复',
  secondBackNudge: '哪些分区副本不足？它们缺的是谁？',
  transition: '安全的重启能保证写入不中断，却不能保证负载均衡。',
};
