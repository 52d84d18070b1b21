import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Follower 掉出 ISR',
  summary: 'leader 发现 follower 滞后，提议缩小 ISR；controller 做出决定，并通知所有 broker。',
  tryIt: {
    question: '生产者要等多久？',
    explanation:
      'leader 定期检查，所以移出会晚于上限。上限越低，等待越短，但只是短暂落后的 follower 也会被移出。',
    slider: 'broker 3 断开的时长',
    regions: [
      { name: '留在 ISR 中', headline: '生产者等待 {outcome}，broker 3 即将恢复并拉取到“b”。' },
      { name: '被移出 ISR', headline: '等待在 {outcome} 后结束，此时 broker 3 被移出 ISR。' },
    ],
  },
  beats: {
    start: {
      name: 'controller',
      text: '每个 broker 都在运行，你的生产者却已经等了六秒。要找原因，请留意 ISR。controller 负责管理集群，每个分区的 leader 和 ISR 都以它的记录为准。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。整个 ISR 都跟得上，所以这条记录立刻被提交并确认。',
    },
    waiting: {
      name: 'broker 3 无法拉取',
      text: 'broker 3 与 leader 的连接断了，拉取不到“b”。它仍在 ISR 中，所以“b”无法提交，生产者只能等待。',
    },
    lagging: {
      name: '滞后时间增长',
      text: 'leader 记录着每个 follower 上一次追平是在多久以前。滞后按时间衡量，而不是按记录条数。上限是 replica.lag.time.max.ms：这里是 10 秒，默认 30 秒。',
    },
    proposed: {
      name: 'leader 提议收缩',
      text: 'leader 请求 controller 把 broker 3 移出 ISR。leader 定期检查 ISR（这里每 5 秒一次），发现 broker 3 超过了上限。这个请求叫 AlterPartition。',
    },
    accepted: {
      name: 'controller 决定',
      text: 'controller 接受提议，把新的 ISR 写入元数据日志。集群的每一次变更都记在这份日志里。在得到 controller 确认之前，leader 仍会等待 broker 3。',
    },
    confirmed: {
      name: '写入完成',
      text: 'leader 收到确认，随即提交并确认了“b”。现在 ISR 只有 broker 1 和 2，它们都有这条记录。生产者多等了 10 秒，但没有收到错误。',
      question: {
        ask: 'broker 3 始终没有收到“b”。controller 确认之后，生产者会收到什么响应？',
        ifOnly: [
          null,
          '写入需要它到达时 ISR 中的每一个副本',
          'acks=all 等待所有副本，无论是否同步',
        ],
      },
    },
    propagated: {
      name: '所有 broker 得知',
      text: '其他 broker 从元数据日志得知新的 ISR。每个 broker 都从 controller 拉取这份日志，几毫秒后应用变更。leader 不负责通知任何人。',
    },
    metrics: {
      name: '指标变化',
      text: '写入又变快了，但分区处于副本不足状态。leader 上的 IsrShrinksPerSec 记下一次收缩，UnderReplicatedPartitions 变为 1。仍有两个同步副本，所以 UnderMinIsrPartitionCount 保持为 0。',
    },
  },
  conclusion: {
    takeaway:
      '你的生产者是在等一个卡住的 follower 离开 ISR。leader 发现滞后并提议缩小 ISR，由 controller 做出决定。',
    task: '在 broker 2 保持运行的前提下，让 leader 把它也移出 ISR。拥有全部记录的 follower 不算滞后。',
    hint: '点击 broker 2 与 broker 1 之间的连线，断开它们，再发送一条记录：follower 缺少记录时才算滞后。',
    success:
      'leader 在 replica.lag.time.max.ms 之内没有看到 broker 2 追上，于是请求 controller 将它移除。',
  },
};
