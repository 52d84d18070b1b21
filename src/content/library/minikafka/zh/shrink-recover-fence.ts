import type { scenario } from '../01-shrink-recover-fence';
import type { LabelOf } from '#lessons/scenario';
import type { ScenarioTexts } from '#i18n/lesson-texts';

/** Scenario 6.1 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'MiniKafka 中的 ISR 收缩、恢复与隔离',
  summary: '一个 follower 离开 ISR 又重新加入，leader 发生变更，带着旧 leader epoch 的请求被拒绝。',
  beats: {
    start: {
      name: '两个副本都已同步',
      text: 'broker 2 缺少你已得到确认的记录，却仍算作同步。起初，两个 broker 都在 ISR 中。这里 follower 连一条记录也不能落后。Kafka 没有这样的上限。',
    },
    append: {
      name: 'leader 追加“one”',
      text: 'leader 追加“one”并立即确认，因为生产者使用 acks=1。broker 2 现在落后了，但追加不会刷新 ISR。高水位推进之前，消费者读不到这条记录。',
    },
    shrink: {
      name: 'broker 2 离开 ISR',
      text: 'ISR 刷新移除了落后一条记录的 broker 2。高水位现在只取决于 leader，所以“one”只有一份副本就变得可读。Kafka 只按时间衡量滞后，而且低于 min.insync.replicas 时不会提交。',
      question: {
        ask: 'broker 2 落后一条记录。刷新之后哪些 broker 在 ISR 中？',
        ifOnly: [
          '上限允许落后 1 条，或者 broker 2 已先拉取过',
          null,
          'leader 可以被移出自己的 ISR',
        ],
      },
    },
    refuse: {
      name: 'acks=all 被拒绝',
      text: 'leader 以 NOT_ENOUGH_REPLICAS 拒绝了 acks=all 写入。ISR 只有一个成员，而 min.insync.replicas 是 2。没有追加任何记录，生产者可以放心重试。换成 acks=1 就会被接受。',
      question: {
        ask: '生产者以 acks=all 发送“two”，min.insync.replicas 是 2。这个请求会怎样？',
        ifOnly: [
          'min.insync.replicas 是 1',
          '请求到达时 broker 2 还在 ISR 中',
          null,
          'ISR 是在追加之后、请求等待期间收缩的',
        ],
      },
    },
    recover: {
      name: 'broker 2 回到 ISR',
      text: 'broker 2 拉取“one”并回到 ISR。它满足全部三个条件：滞后小、最近拉取过、日志到达高水位。MiniKafka 只在你执行一轮拉取时才复制。Kafka 的 follower 会自行拉取，由 controller 决定谁能回来。',
      question: {
        ask: '每个 follower 拉取一次。之后哪些 broker 在 ISR 中？',
        ifOnly: ['拉取之后 broker 2 仍落后至少一条记录', null, '拉取可以更换 leader'],
      },
    },
    promote: {
      name: 'broker 2 成为 leader',
      text: 'broker 2 在 ISR 中，因此可以被提升为 leader。leader epoch 增加到 1 并被保存。MiniKafka 把 ISR 重置为只有新 leader。在 Kafka 中，leader 由 controller 选举。',
    },
    fence: {
      name: '过期请求被隔离',
      text: 'leader 以 FENCED_LEADER_EPOCH 拒绝了来自 epoch 0 的迟到请求。这叫作隔离，即使旧 leader 仍在运行也有效。在 Kafka 中，拉取和 ISR 变更带有 epoch，生产请求则不带。',
      question: {
        ask: '生产者以 acks=1 和 leader epoch 0 发送“stale”。这个请求会怎样？',
        ifOnly: [
          'leader 不理会请求中的 epoch',
          null,
          '即使是 acks=1，leader 也先检查 min.insync.replicas',
        ],
      },
    },
  },
  conclusion: {
    takeaway:
      '高水位只等待 ISR，ISR 太小时 acks=all 会被拒绝。新的 leader epoch 让过期的请求变成错误。',
  },
};
