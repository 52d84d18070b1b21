import type { scenario } from '../04-captured-set';
import type { LabelOf } from '#lessons/scenario';
import type { ScenarioTexts } from '#i18n/lesson-texts';

/** Scenario 6.4 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'acks=all 等待追加时捕获的 ISR',
  summary: '在 MiniKafka 中，即使某个 follower 已离开 ISR，acks=all 请求仍会继续等它。',
  beats: {
    start: {
      name: '三个副本都已同步',
      text: '三个副本都在 ISR 中。acks=all 写入等待的是特定的 broker，而不是一定数量的副本。这个场景演示 MiniKafka 等待哪些 broker。',
    },
    capture: {
      name: '请求捕获 ISR',
      text: 'leader 追加“a”，请求捕获当前的 ISR {1, 2, 3}。即使 ISR 之后发生变化，请求也要等到三个 broker 都拥有这条记录。',
    },
    remove: {
      name: 'broker 3 离开 ISR',
      text: 'broker 3 离开 ISR，但请求仍在等它。剩下的两个成员满足 min.insync.replicas，所以请求不会失败。',
    },
    readable: {
      name: '“a”已提交',
      text: 'broker 2 拉取“a”，高水位推进到 1。两个 ISR 成员都有这条记录，消费者可以读到它。生产者仍在等 broker 3。',
      question: {
        ask: '只有 broker 2 拉取。之后高水位是多少？',
        ifOnly: ['高水位取决于捕获的集合，而不是当前的 ISR', null],
      },
    },
    read: {
      name: '消费者读到“a”',
      text: '生产者还没得到确认，消费者就读到了“a”。Kafka 在高水位越过 acks=all 写入时就确认它，所以此时已经响应了。',
    },
    younger: {
      name: '“b”捕获更小的 ISR',
      text: 'leader 追加“b”，这个请求捕获的是更小的 ISR {1, 2}。现在有两个请求在等待不同的 broker。',
    },
    overtakes: {
      name: '“b”先得到确认',
      text: 'leader 确认了“b”，而更早写入的“a”仍在等待。只有更早的请求需要 broker 3，而它什么都还没拉取。在 MiniKafka 中，请求可以不按顺序完成。',
      question: {
        ask: '又只有 broker 2 拉取。之后“b”的请求是什么状态？',
        ifOnly: [null, '请求必须按次序结束，“b”要等“a”'],
      },
    },
    'no time-out': {
      name: '请求永不超时',
      text: '十秒过去，第一个请求仍在等待。MiniKafka 没有请求超时。Kafka 最终会让这个请求以 REQUEST_TIMED_OUT 失败。',
    },
    complete: {
      name: '“a”得到确认',
      text: 'broker 3 终于拉取，leader 确认了“a”。捕获的集合中的每个 broker 现在都有这条记录。',
      question: {
        ask: '现在每个 follower 都拉取。这一轮之后 ISR 是什么？',
        ifOnly: ['移出的效果能持续到下一次刷新之后', null],
      },
    },
  },
};
