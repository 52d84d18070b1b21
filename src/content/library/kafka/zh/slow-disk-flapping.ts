import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k2-12-slow-disk-flapping';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '一块慢盘让多个 ISR 抖动',
  summary: 'follower 有一块慢盘。拉取线程是共用的，所以健康磁盘上的分区也会反复掉出和回到 ISR。',
  beats: {
    start: {
      name: '一个拉取线程，两块磁盘',
      text: 'broker 3 用一个拉取线程从 broker 1 复制三个分区。只有 orders-0 在它的磁盘 1 上。滞后时限 replica.lag.time.max.ms 为 10 秒。',
    },
    blocked: {
      name: '拉取线程被阻塞',
      text: '磁盘 1 变慢，在那里追加“a”让拉取线程阻塞 18 秒。生产者还向健康磁盘上的分区写入了“b”和“c”。',
    },
    out: {
      name: '掉出三个 ISR',
      text: 'leader 把 broker 3 移出全部三个 ISR。拉取线程等待慢盘期间，也不会为其他分区拉取。三次写入都只能等到现在。',
      question: {
        ask: '只有 orders-0 在慢盘上。滞后时限过后，会有几个分区副本不足？',
        ifOnly: [null, '每个分区都有自己的拉取线程', 'broker 只要在运行就算同步'],
      },
    },
    in: {
      name: '回到三个 ISR',
      text: '追加完成，broker 3 追上并重新加入全部三个 ISR。它的心跳从未中断，所以一直没有被隔离。',
    },
    'out again': {
      name: '再次掉出',
      text: 'orders-0 的下一条记录再次阻塞拉取线程，三个 ISR 再次收缩。每次重新加入，慢盘都会再拖慢一次写入。请找出这些抖动的 ISR 共有的那个 broker。',
    },
  },
};
