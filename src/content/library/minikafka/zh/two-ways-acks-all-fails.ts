import type { scenario } from '../03-two-ways-acks-all-fails';
import type { LabelOf } from '#lessons/scenario';
import type { ScenarioTexts } from '#i18n/lesson-texts';

/** Scenario 6.3 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'acks=all 可能在追加之前或之后失败',
  summary:
    'NOT_ENOUGH_REPLICAS 不写入任何内容。NOT_ENOUGH_REPLICAS_AFTER_APPEND 会把记录留在日志中，重试就会造成重复。',
  beats: {
    start: {
      name: '需要两个副本',
      text: '你的下一次写入需要两个同步副本，却只剩下一个。滞后上限是 0，broker 2 很容易掉出 ISR。将有两次 acks=all 写入失败，请看 broker 1 的日志有何不同。',
    },
    shrink: {
      name: 'broker 2 离开 ISR',
      text: 'broker 2 还没有拉取“a”，刷新把它移出 ISR。只有 leader 不满足 min.insync.replicas。Kafka 会先等过 replica.lag.time.max.ms，也不会提交只有一份副本的“a”。',
    },
    before: {
      name: '追加之前被拒绝',
      text: 'leader 在追加之前就以 NOT_ENOUGH_REPLICAS 拒绝了“b”。日志末端仍是 1，生产者可以确定“b”没有写入。',
      question: {
        ask: 'ISR 是 {1} 时以 acks=all 发送“b”。之后 broker 1 的日志末端在哪里？',
        ifOnly: [null, 'ISR 的大小是在追加之后才检查的'],
      },
    },
    recover: {
      name: 'broker 2 回到 ISR',
      text: 'broker 2 追上并回到 ISR。生产者现在可以重试被拒绝的写入。',
    },
    retry: {
      name: '生产者重试“b”',
      text: '生产者重试，这次 leader 追加了“b”。请求捕获当前的 ISR {1, 2}，等待两个 broker 都拥有这条记录。Kafka 等待的则是高水位。',
    },
    answer: {
      name: '“b”得到确认',
      text: 'broker 2 拉取“b”，leader 确认它位于偏移量 1。重试在追加之前被拒绝的写入总是安全的。',
    },
    wait: {
      name: '“c”等待 broker 2',
      text: 'leader 追加“c”，请求等待 broker 2。第二种失败就可能发生在这段等待中。',
    },
    after: {
      name: '追加之后失败',
      text: 'broker 2 离开 ISR，等待中的请求以 NOT_ENOUGH_REPLICAS_AFTER_APPEND 失败。在同一步里，高水位推进到 3。生产者收到了错误，这条记录却变得可读。Kafka 4 会让高水位停住，请求继续等待。',
      question: {
        ask: '“c”还在等待时，刷新把 broker 2 移出。之后高水位是多少？',
        ifOnly: ['失败的请求会把它的记录从日志里收回', null],
      },
    },
    read: {
      name: '消费者读到“c”',
      text: '消费者在偏移量 2 读到“c”。错误只表示拥有这条记录的副本太少，leader 并没有删除它。',
      question: {
        ask: '消费者从偏移量 2 开始读。它得到什么？',
        ifOnly: ['高水位仍停在 2', null],
      },
    },
    survives: {
      name: 'broker 2 复制“c”',
      text: 'broker 2 像复制其他记录一样复制了“c”。在生产者看来，这次写入失败了。',
    },
    twice: {
      name: '重试使“c”重复',
      text: '生产者重试，日志中现在有两条“c”。遇到这种错误之后，只有 leader 能识别重复，重试才是安全的。做法见场景 6.8。',
    },
  },
  conclusion: {
    takeaway:
      'NOT_ENOUGH_REPLICAS 表示什么都没写入，重试是安全的。NOT_ENOUGH_REPLICAS_AFTER_APPEND 表示记录已在日志中，重试可能造成重复。',
  },
};
