import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../12-restart-and-promote';

/** Scenario 6.12 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '重启之后再提升 leader',
  summary: '重启使 MiniKafka 的高水位下降，下一任 leader 随即截断了整个 ISR 都有的已提交记录。',
  beats: {
    start: {
      name: '三个副本都已同步',
      text: '你的付款已提交在两个 broker 上，而你必须重启集群并更换 leader。起初，三个副本都是同步的。请留意高水位。',
    },
    outside: {
      name: 'broker 3 离开 ISR',
      text: 'broker 3 被移出 ISR，就像它的磁盘很慢一样。broker 1 和 2 仍然满足 acks=all 的要求。',
    },
    send: {
      name: '“paid”等待 broker 2',
      text: 'leader 追加以 acks=all 写入的“paid”，并等待 broker 2。请求捕获了 ISR {1, 2}。Kafka 等待的则是高水位。',
    },
    answer: {
      name: '“paid”得到确认',
      text: 'broker 2 拉取“paid”，leader 确认了这次写入。记录有两份副本，高水位推进到 1。broker 3 仍然落后，留在 ISR 之外。',
    },
    read: {
      name: '消费者读到“paid”',
      text: '消费者读到“paid”，它现在既已提交，也已确认。',
    },
    restart: {
      name: '高水位下降',
      text: '集群重启，高水位降到 0。MiniKafka 按最短的日志重新计算它，而 broker 3 的日志是空的。Kafka 会从磁盘读回高水位。',
      question: {
        ask: '三份日志的末端分别是 1、1 和 0。集群重启后哪些 broker 在 ISR 中？',
        ifOnly: [null, '重启会把每个副本都放进 ISR，哪怕它落后', 'follower 必须先拉取才能加入 ISR'],
      },
    },
    promote: {
      name: '新 leader 截断日志',
      text: 'broker 2 被提升，把自己的日志截断到高水位，删除了“paid”。Kafka 正好相反：新 leader 保留整份日志，由 follower 向它看齐。',
      question: {
        ask: 'broker 2 有“paid”，在高水位为 0 时被提升。之后它的日志末端在哪里？',
        ifOnly: [null, '新 leader 会像在 Kafka 中那样保留整份日志'],
      },
    },
    cut: {
      name: '最后一份副本被删除',
      text: 'broker 1 的日志现在比 leader 的长，所以它也截断了。每个 ISR 成员都曾有“paid”，现在谁都没有了。Kafka 的 follower 按 leader epoch 截断，而不是按高水位。',
    },
    empty: {
      name: '日志空了',
      text: '消费者现在读到的是空日志。写入用了 acks=all，关闭是正常的，新 leader 也来自 ISR。MiniKafka 仍然丢了一条已提交的记录。',
      question: {
        ask: '消费者从偏移量 0 开始读。它得到什么？',
        ifOnly: [null, 'ISR 刷新在提升之前抬高了高水位'],
      },
    },
  },
  conclusion: {
    takeaway:
      'MiniKafka 的新 leader 把日志截断到高水位，可能丢失已提交的记录。Kafka 的新 leader 保留整份日志，follower 按 leader epoch 向它看齐。',
  },
};
