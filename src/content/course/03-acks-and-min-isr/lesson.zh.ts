import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'acks 与 min.insync.replicas',
  summary: 'acks 决定生产者等到何时，min.insync.replicas 决定 ISR 小到什么程度时写入会失败。',
  beats: {
    start: {
      name: '两项配置',
      text: 'Kafka 立刻确认了你的一个订单，却让下一个一直等着。生产者的 acks 决定 leader 何时响应；主题的 min.insync.replicas（这里是 2）是提交记录所需的最小 ISR。',
    },
    'acks=1': {
      name: 'acks=1 不等待',
      text: 'acks=1 时，leader 追加完“a”就立即确认。broker 3 处于暂停状态，所以“a”还没有提交。如果是 acks=0，生产者连响应都不等。',
    },
    'acks=all': {
      name: 'acks=all 等待 ISR',
      text: 'acks=all 时，leader 要等到“b”提交。已有两个副本保存了“b”，但这还不够：acks=all 等的是整个 ISR，而不只是 min.insync.replicas 个副本。',
    },
    acked: {
      name: '整个 ISR 都有了',
      text: 'broker 3 恢复运行并追了上来，leader 确认了“b”。生产者收到响应时，三个副本都已保存这条记录。',
    },
    'two left': {
      name: '两个副本就够了',
      text: 'broker 3 关闭并离开 ISR，acks=all 仍然可用。现在 ISR 是 broker 1 和 2，满足 min.insync.replicas，所以“c”以两份拷贝完成提交。',
    },
    rejected: {
      name: 'acks=all 被拒绝',
      text: 'leader 以 NOT_ENOUGH_REPLICAS 拒绝了“d”，没有追加它。broker 2 也已关闭，ISR 太小了。如果没有 min.insync.replicas=2，“all”可能只是一个 broker。默认值是 1，所以要自己设置。',
      question: {
        ask: 'broker 2 也关闭了，ISR 只剩 leader。以 acks=all 发送的“d”会收到什么响应？',
        ifOnly: [null, 'min.insync.replicas 是 1', 'leader 会保留请求，直到有 follower 回来'],
      },
    },
    accepted: {
      name: 'acks=1 仍被接受',
      text: 'acks=1 时，leader 仍然接受并确认了“e”。min.insync.replicas 只会拒绝 acks=all 的写入。这条记录只在一个 broker 上，那块磁盘一坏就没了。',
      question: {
        ask: 'ISR 仍然太小。以 acks=1 发送的“e”会收到什么响应？',
        ifOnly: [null, '生产者使用的是 acks=all'],
      },
    },
    read: {
      name: '已确认却读不到',
      text: '“e”虽然已被确认，消费者却读不到它。从 Kafka 3.7 起，只要 ISR 小于 min.insync.replicas，高水位就不会推进，新记录也就不会提交。',
    },
  },
  tryIt: {
    question: '停掉几个 broker 后 acks=all 会失败？',
    explanation: '最小值越高，每条已确认记录保证的副本数越多，但能容忍停止的 broker 越少。',
    outcomeLabel: '“a”的副本数',
    slider: '停止的 broker 数：',
    regions: [
      { name: '被拒绝', headline: '3 个 broker 停了 {value} 个，ISR 太小，“a”被拒绝。' },
      { name: '只有一份', headline: '写入得到确认，但只有 leader 有这条记录。' },
      { name: '已确认', headline: '{outcome} 个 broker 都有了记录后，写入得到确认。' },
    ],
  },
  conclusion: {
    takeaway:
      '要让每个订单至少写入三个副本中的两个，请使用 acks=all 和 min.insync.replicas=2。leader 会等待整个 ISR，ISR 太小时则拒绝写入。',
    task: '让 acks=all 的记录重新得到确认，并且至少有两份拷贝。',
    hint: 'ISR 需要第二个成员。用电源按钮重启 broker 2，运行时钟，然后以 acks=all 发送。',
    success: 'acks=all 会等待整个 ISR。ISR 又有了至少两个成员，所以这条记录至少有两份副本。',
  },
};
