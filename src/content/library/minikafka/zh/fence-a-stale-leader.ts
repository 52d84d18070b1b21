import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from '../07-fence-a-stale-leader';

/** Scenario 6.7 in Chinese. */
export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '隔离 leader epoch 不对的请求',
  summary: '写入携带的 leader epoch 无论比当前的旧还是新，MiniKafka 都会拒绝。',
  beats: {
    start: {
      name: 'broker 1 是 epoch 0 的 leader',
      text: 'leader 已经换了，你的客户端却还不知道。起初，broker 1 是 epoch 0 的 leader。leader 变更之后，客户端可能还会长时间使用旧的 epoch。',
    },
    level: {
      name: '“a”已提交',
      text: '三个副本都有“a”，高水位是 1。',
    },
    tail: {
      name: 'epoch 0 被接受',
      text: 'leader 接受了“b”，因为请求带着当前的 epoch 0。还没有 follower 拉取这条记录。在 Kafka 中，生产请求不带 leader epoch。',
    },
    promote: {
      name: 'broker 2 成为 leader',
      text: 'broker 2 成为 epoch 1 的 leader。新的 epoch 被保存，重启后依然有效。MiniKafka 把 ISR 重置为只有新 leader。Kafka 由 controller 选举 leader，并把健康的 follower 留在 ISR 中。',
    },
    late: {
      name: '较旧的 epoch 被拒绝',
      text: 'leader 以 FENCED_LEADER_EPOCH 拒绝了仍带着 epoch 0 的写入。leader 最先检查 epoch。Kafka 则是在拉取请求和 AlterPartition 请求中检查它。',
      question: {
        ask: '客户端以 acks=1 和 leader epoch 0 发送“late”。这个请求会怎样？',
        ifOnly: [
          'leader 不理会请求中的 epoch',
          null,
          '即使是 acks=1，leader 也先检查 min.insync.replicas',
        ],
      },
    },
    early: {
      name: '较新的 epoch 被拒绝',
      text: 'leader 也拒绝了 epoch 2，因为 MiniKafka 要求完全一致。在 Kafka 中，生产请求不带 leader epoch，而带着较新 epoch 的拉取会得到 UNKNOWN_LEADER_EPOCH。',
      question: {
        ask: '请求带着尚不存在的 leader epoch 2，会怎样？',
        ifOnly: ['leader 只拒绝较旧的 epoch', null],
      },
    },
    cut: {
      name: 'broker 1 截断“b”',
      text: '已是 follower 的 broker 1 把日志截断到高水位，并回到 ISR。旧 leader 确认了“b”却没有复制它，所以这条记录丢失了。Kafka 通过比较 leader epoch 来确定截断位置。',
    },
    current: {
      name: 'epoch 1 被接受',
      text: 'leader 接受了带着当前 epoch 1 的写入。每条记录都保存写入时的 epoch：“a”是 epoch 0，“c”是 epoch 1。',
    },
    'no epoch': {
      name: '不带 epoch 就不检查',
      text: 'leader 接受了不带 epoch 的写入。没有可比较的东西，所以隔离保护不了这样的请求。',
      question: {
        ask: '客户端发送“d”，不带 leader epoch。这个请求会怎样？',
        ifOnly: [null, '不带 epoch 会被当作 epoch 0'],
      },
    },
    settled: {
      name: '三份日志一致',
      text: '两个 follower 拉取“c”和“d”，leader 确认了等待中的写入。三份日志又完全相同了。',
    },
  },
  conclusion: {
    takeaway:
      '提升会增加 leader epoch 并保存它。此后，无论旧 leader 是否已停止，leader 都会拒绝带着其他 epoch 的请求。',
  },
};
