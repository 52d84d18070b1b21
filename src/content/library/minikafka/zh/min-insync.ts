import type { scenario } from '../05-min-insync';
import type { LabelOf } from '#lessons/scenario';
import type { ScenarioTexts } from '#i18n/lesson-texts';

/** Scenario 6.5 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'min.insync.replicas 只对 acks=all 生效',
  summary: '只剩一个同步副本时，MiniKafka 拒绝 acks=all，但仍接受 acks=1 和 acks=0 的写入。',
  beats: {
    start: {
      name: 'min.insync.replicas 是 2',
      text: '你设置了 min.insync.replicas=2，ISR 却只剩一个 broker。分区起初有三个同步副本。你也许以为这个下限保护每一次写入。来看看它实际影响哪些请求。',
    },
    'one copy': {
      name: 'ISR 只剩 broker 1',
      text: '两个 follower 都落后了，ISR 收缩到只剩 broker 1。ISR 现在小于 min.insync.replicas，但生产者不会收到通知。Kafka 会先等过 replica.lag.time.max.ms，也不会提交只有一份副本的“a”。',
    },
    'acks=1': {
      name: 'acks=1 被接受',
      text: 'leader 照常接受并确认 acks=1 写入。在 MiniKafka 中，“b”只有一份副本就立即可读。Kafka 4 在 ISR 小于 min.insync.replicas 时不会推进高水位。',
      question: {
        ask: 'ISR 是 {1}，min.insync.replicas 是 2。生产者以 acks=1 发送“b”会怎样？',
        ifOnly: [null, 'min.insync.replicas 也适用于 acks=1', 'acks=1 会一直等到 ISR 有两个成员'],
      },
    },
    'acks=0': {
      name: 'acks=0 被接受',
      text: 'leader 同样追加了 acks=0 写入，这种写入没有响应。如果只监控请求速率，分区看起来一切正常。',
    },
    refused: {
      name: 'acks=all 被拒绝',
      text: 'leader 以 NOT_ENOUGH_REPLICAS 拒绝了 acks=all 写入。只有 acks=all 受 min.insync.replicas 约束。ISR 扩大之前，每个新的 acks=all 写入都会失败。',
      question: {
        ask: '现在以 acks=all 发送“d”。之后 broker 1 的日志末端在哪里？',
        ifOnly: [null, '请求是在追加之后才被拒绝的'],
      },
    },
    'goes on': {
      name: 'acks=1 仍然可用',
      text: 'leader 接受了下一个 acks=1 写入。日志继续增长，而要求持久性的生产者只会收到错误。',
    },
    read: {
      name: '四条记录，一份副本',
      text: '消费者读到四条只存在于 broker 1 上的记录。在 Kafka 4 中，要等 ISR 重新有两个成员，它们才可见。',
      question: {
        ask: '消费者从偏移量 0 开始读。它得到什么？',
        ifOnly: ['ISR 低于最小值时高水位停住不动', null, '“d”在被拒绝之前已经写入'],
      },
    },
    recover: {
      name: '两个 follower 回到 ISR',
      text: '两个 follower 拉取全部四条记录并回到 ISR。',
    },
    again: {
      name: '重试被接受',
      text: '生产者重试 acks=all 写入，leader 接受了它。请求等待全部三个 ISR 成员。min.insync.replicas 只是 ISR 大小的下限。',
    },
    answer: {
      name: '“d”得到确认',
      text: '两个 follower 都拉取了“d”，leader 确认它位于偏移量 4。',
    },
  },
  tryIt: {
    question: 'ISR 有两个成员。下限是多少才会拦住写入？',
    explanation:
      '只有 acks=all 受下限约束。使用 acks=1 时，无论下限是多少，leader 自己存下就确认。',
    slider: 'min.insync.replicas 为',
    regions: [
      { name: '一份副本就确认', headline: '还没有 follower 拿到“a”，leader 就确认了它。' },
      { name: '被拒绝', headline: 'ISR 的成员少于 {value} 个，所以 leader 拒绝了“a”。' },
      { name: '等待第二份副本', headline: 'leader 追加“a”，并等待整个 ISR。' },
    ],
  },
  conclusion: {
    takeaway:
      'MiniKafka 只对 acks=all 检查 min.insync.replicas。要让每条得到确认的记录都有两份副本，两项设置缺一不可。',
  },
};
