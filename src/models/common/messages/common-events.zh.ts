import type { Translation } from '#i18n/messages';
import type { commonEvents as english } from './common-events';

export const commonEvents: Translation<typeof english> = {
  clusterOpened: (leader, epoch, replicas) =>
    `broker ${leader} 在 epoch ${epoch} 中是 leader；${
      replicas === 1
        ? '它的副本为空，ISR 中只有它'
        : `${replicas === 2 ? '两' : ` ${replicas} `}个副本都为空，都在 ISR 中`
    }。`,
  unknownBroker: (broker) => `broker ${broker} 不在这个集群中。`,
  clockCannotGoBack: '时钟不能倒退。',
  notApplicable: (command, reason) => `命令“${command}”不适用：${reason}。`,
  recordsRemoved: (values) => `${values} 被删除`,
  noTimePasses: '时钟保持不变。',
  timePasses: (duration) => `过去了 ${duration}。`,
};
