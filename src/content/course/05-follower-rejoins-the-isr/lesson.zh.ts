import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Follower 重新加入 ISR',
  summary: '崩溃的 follower 重启并追上进度。leader 提议把它加回 ISR，由 controller 决定。',
  beats: {
    start: {
      name: '心跳与会话',
      text: '你的一个 broker 崩溃了，Kafka 却仍把它列为同步副本。controller 会跟踪哪些 broker 还活着：每个 broker 每 2 秒向它发送一次心跳，9 秒没有心跳，会话就会过期。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。每个 broker 都在运行，也都在 ISR 中。',
    },
    crash: {
      name: 'broker 3 崩溃',
      text: 'broker 3 崩溃，心跳随之停止。它目前仍在 ISR 中。本课的 replica.lag.time.max.ms 使用默认值 30 秒。',
    },
    fenced: {
      name: 'controller 将其移出',
      text: '会话过期，controller 隔离（fence）了 broker 3 并把它移出 ISR。被隔离的 broker 不能当 leader，也不能加入 ISR。要重新加入，broker 3 必须解除隔离，并拥有全部已提交的记录，因为任何 ISR 成员都可能成为下一任 leader。',
      question: {
        ask: '滞后上限是 30 秒。崩溃 9 秒后，ISR 是什么？',
        ifOnly: [null, '只有 leader 的滞后检查才能移除 follower'],
      },
    },
    missed: {
      name: '写入继续',
      text: 'broker 1 和 2 在没有 broker 3 的情况下提交了“b”和“c”。UnderReplicatedPartitions 已升为 1。IsrShrinksPerSec 仍是 0，因为它只统计 leader 提议的收缩。',
    },
    'caught up': {
      name: 'broker 3 追上',
      text: 'broker 3 重启，拉取了错过的记录。不在 ISR 中的 follower 同样可以拉取。但它仍处于隔离状态，暂时还不能加入。',
    },
    proposed: {
      name: 'leader 提议扩大',
      text: 'leader 请求 controller 把 broker 3 加入 ISR。broker 3 已解除隔离，最近一次拉取也到达了高水位。它不必追到 leader 的 LEO。',
    },
    rejoined: {
      name: 'broker 3 回到 ISR',
      text: 'broker 3 回到了 ISR。这次变更已被接受，并且和收缩一样传到了每个 broker。leader 上的 IsrExpandsPerSec 记下一次扩大，UnderReplicatedPartitions 回到 0。',
    },
    'three copies': {
      name: '恢复三份拷贝',
      text: '新记录又以三份拷贝提交了。如果你的集群里 IsrShrinksPerSec 和 IsrExpandsPerSec 一直在变，说明有 follower 在反复进出 ISR，请检查它的磁盘、网络和 GC。',
    },
  },
  tryIt: {
    question: '重启得越快，follower 就回来得越早吗？',
    explanation:
      'broker 启动约 3 秒后注册，但旧会话未过期时无法注册。在那之前，它的旧进程仍算作 ISR 成员。',
    outcomeLabel: '从崩溃到重新加入的时间',
    slider: 'broker 3 崩溃后再启动的间隔',
    regions: [
      {
        name: '等待旧会话过期',
        headline: 'broker 3 必须等旧会话过期，在 {outcome} 后才重新加入。',
      },
      { name: '无需额外等待', headline: 'broker 3 注册并追上 leader，在 {outcome} 后回到 ISR。' },
    ],
  },
  conclusion: {
    takeaway:
      '崩溃的 broker 在会话过期时离开 ISR。要重新加入，它得先解除隔离并追到高水位。同样是 leader 提议，controller 决定。',
    task: '不让 broker 2 崩溃或关闭，使它离开 ISR。然后让它重新加入。',
    hint: '长时间暂停同样会让心跳中断。暂停 broker 2，运行时钟，然后让它恢复运行。',
    success:
      'broker 2 离开 ISR 后又回来了。follower 恢复拉取并追上高水位后，leader 就会提议把它重新加入。',
  },
};
