import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../k9-07-consumer-on-a-frozen-follower';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '消费者卡在冻结的 follower 上',
  summary: '消费者正在读取的 follower 冻结了。分区恢复之后，消费者仍然读不到记录，直到请求超时。',
  beats: {
    start: {
      name: '可用区 C 的消费者',
      text: '消费者设置了 client.rack=c，该可用区的副本在 broker 3 上。',
    },
    reading: {
      name: '从 broker 3 读取',
      text: 'leader 把消费者重定向到 broker 3，由它返回“a”。',
    },
    frozen: {
      name: 'broker 3 冻结',
      text: 'broker 3 像遇到长时间 GC 停顿那样冻结了，“b”在等它。消费者的连接仍然开着，所以消费者看不到任何错误。',
    },
    fenced: {
      name: '已提交，却读不到',
      text: 'controller 隔离 broker 3，“b”随之提交，但消费者什么也读不到。它还在等 broker 3 的响应。没有谁会通知消费者，它读取的副本已经掉出 ISR。',
      question: {
        ask: 'controller 会在 10 秒内隔离 broker 3，“b”随之提交。接下来的 15 秒内，消费者会读到什么？',
        ifOnly: [null, '副本掉出 ISR 时，消费者会得到通知'],
      },
    },
    timeout: {
      name: '拉取超时',
      text: '30 秒之后拉取超时，消费者从 leader 读到“b”。调低 request.timeout.ms 可以缩短这段等待。只有 broker 3 所在可用区的消费者受影响。',
    },
  },
};
