import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Unclean leader 选举',
  summary: '所有同步副本都宕机了。选一个不同步的副本能恢复服务，但会丢失已提交的记录。',
  beats: {
    start: {
      name: 'clean 选举',
      text: '半夜你被告警叫醒：存着最新记录的两个 broker 都宕机了。到目前为止，每次选举都是 clean 的：新的 leader 拥有全部已提交的记录。这一次，这样的副本都会停机。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。此时任何一个副本成为 leader 都不会丢失记录。',
    },
    'two copies': {
      name: 'broker 3 错过记录',
      text: 'broker 3 崩溃并离开 ISR，“b”在没有它的情况下提交了。生产者使用 acks=all，也收到了确认。只有 broker 1 和 2 保存着这条记录。',
    },
    outage: {
      name: '整个 ISR 崩溃',
      text: '就在 broker 3 重启时，broker 1 和 2 双双崩溃。broker 3 从未收到“b”。它的“a”又带上了斜线，因为它崩溃前还没来得及保存高水位。',
    },
    offline: {
      name: '分区离线',
      text: 'controller 没有选出 leader，分区离线了。broker 3 可能缺少已提交的记录。默认情况下，Kafka 会等两个崩溃的 broker 都回来，再选出最后一任 leader，即使它在崩溃中丢了记录。',
      question: {
        ask: 'broker 1 和 2 的会话过期之后，谁是 leader？',
        ifOnly: [null, 'unclean.leader.election.enable 为 true'],
      },
    },
    unclean: {
      name: 'unclean 选举',
      text: '运维人员强制执行 unclean 选举，没有“b”的 broker 3 成为 leader。分区恢复了，但一条已提交的记录丢了。如果 unclean.leader.election.enable=true，controller 会自动这样做。',
    },
    reused: {
      name: '偏移量 1 被重用',
      text: '新的 leader 把“c”写在偏移量 1，那原本是“b”的位置。ISR 太小，不能用 acks=all，所以生产者用了 acks=1。已经读过“b”的消费者，处理的是一条不复存在的记录。',
    },
    truncated: {
      name: '丢失无法挽回',
      text: 'broker 1 回来后截断了“b”，在原位置复制了“c”。这条记录本来还在它的磁盘上，但永远以 leader 的日志为准。broker 2 回来时也会这样做。',
      question: {
        ask: 'broker 1 重启了。它的“b”暂时带斜线，但曾经提交过。追上之后，它的日志里是什么？',
        ifOnly: [null, '副本从不截断已提交的记录', 'Kafka 会合并有分歧的日志'],
      },
    },
  },
  tryIt: {
    question: '离线 20 秒后，一个落后的副本就绪。选它，还是继续等？',
    explanation:
      'broker 1 和 2 是正常关闭的，所以记录完整，启动还需要约 3 秒。选 broker 3 可以结束中断，代价是它缺少的“b”和“c”。',
    slider: 'broker 1 和 2 停机的时长',
    regions: [
      { name: '等待，不丢数据', headline: '分区离线 {outcome}，直到拥有全部记录的副本就绪。' },
      {
        name: '继续，丢失记录',
        headline: '{outcome} 后 controller 选出 broker 3，已提交的“b”和“c”丢失。',
      },
    ],
  },
  conclusion: {
    takeaway:
      '只有宁可丢数据也不能等的时候，才强制进行 unclean 选举。它默认是关闭的。崩溃之后，即使等待也可能丢失 acks=all 的记录，所以重启前先备份每个副本的日志。',
    task: '回到故障之前：broker 3 已停机，而且没有“b”。请在不丢失“b”的前提下让它成为 leader。',
    hint: '先重启 broker 3 并运行时钟，让它复制“b”并重新加入 ISR。之后再停掉 broker 1 和 2。',
    success:
      'broker 3 在当选之前已复制“b”，所以没有丢失记录。从 ISR 中选举能保证这一点，unclean 选举则不能。',
  },
};
