import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '一次崩溃，多个分区',
  summary: '一个 broker 崩溃了。有的键毫无察觉，有的要等故障转移，有的则一直受阻，直到它归来。',
  beats: {
    start: {
      name: 'broker 2 的角色',
      text: '你的一个 broker 崩溃了，有些客户却毫无察觉。broker 2 是 orders-0 的 follower、orders-1 的 leader，没有 orders-2 的副本。clicks-0 唯一的副本也在它上面。',
    },
    crash: {
      name: 'broker 2 崩溃',
      text: 'broker 2 崩溃了，而 controller 还没有发现。在 9 秒的会话过期之前，它仍留在原来的 ISR 中，也仍被记为 leader。',
    },
    unaffected: {
      name: '有的键不受影响',
      text: '记录“a”进入 orders-2，立即得到确认。它的键 carol 总是哈希到这个分区，而该分区在 broker 2 上没有副本。带这个键的记录不受崩溃影响。',
    },
    follower: {
      name: 'follower 崩溃也会阻塞',
      text: 'orders-0 的 leader 运行正常，“b”却仍在等待。使用 acks=all 时，leader 要等整个 ISR，而 broker 2 仍是其中一员。',
      question: {
        ask: '生产者用 acks=all 把“b”发往 orders-0，broker 2 在那里只是 follower。1 秒后“b”处于什么状态？',
        ifOnly: [
          null,
          'acks=all 只等 min.insync.replicas 个副本',
          'ISR 已低于 min.insync.replicas，而且生产者不重试',
        ],
      },
    },
    leader: {
      name: 'leader 崩溃造成阻塞',
      text: '“c”要发往 orders-1，而那里的 leader 已经崩溃。它的键 dave 哈希到这个分区。生产者无法送出这条记录，于是留着它，并请求新的元数据。',
    },
    fenced: {
      name: 'broker 2 被隔离',
      text: 'controller 隔离了 broker 2，一次改动三个分区。orders-0 的 ISR 收缩，broker 3 接手 orders-1。clicks-0 没有别的副本，只能离线。',
      question: {
        ask: 'controller 即将隔离 broker 2。之后会有几个分区没有 leader，也就是离线？',
        ifOnly: [
          null,
          '没有副本的 broker 也能接手 clicks-0',
          'orders-1 没有别的同步副本',
          '分区必须全部副本都在才能有 leader',
        ],
      },
    },
    recovered: {
      name: '主题 orders 恢复',
      text: '“b”和“c”都得到确认，主题 orders 恢复了。它有两个分区副本不足，但各自仍有两个副本，满足 min.insync.replicas。',
    },
    offline: {
      name: '键不会改道',
      text: '在主题 clicks 中，“e”得到确认，“d”却在等待离线的 clicks-0。这个分区是“d”的键选中的，改发到别处会打乱这个键的顺序。在 broker 2 归来之前，这个键会一直受阻。',
    },
    expired: {
      name: '记录过期',
      text: '两分钟后，也就是默认的 delivery.timeout.ms 到期时，“d”以 TimeoutException 失败。',
    },
  },
  tryIt: {
    question: 'min.insync.replicas=2 时，要几个副本才能一直可写？',
    explanation:
      '副本数要比可能故障的 broker 数多两个。只有一个副本时，Kafka 把最小值降为 1，所以其他 broker 上的分区照常工作。',
    slider: '副本因子：',
    switch: { label: '崩溃的 broker 数', options: ['1', '2'] },
    regions: [
      {
        name: '有的离线',
        headline: '4 个分区中有 {outcome} 个无法写入，且至少一个已没有副本可用。',
      },
      {
        name: '同步副本不足',
        headline: '每个分区都有 leader，但 4 个中有 {outcome} 个的同步副本不够 acks=all 所需。',
      },
      { name: '全部可写', headline: '故障转移后，每个分区都有足够的同步副本来接受写入。' },
    ],
  },
  conclusion: {
    takeaway:
      '同一个客户的键总是进入同一个分区。写入是成功、等待还是超时，取决于崩溃的 broker 在那个分区中的角色。',
    task: 'broker 2 已经宕机。再停掉一个 broker，让 orders 中只有 orders-1 低于 min.insync.replicas。',
    hint: '让 broker 4 崩溃或关闭。orders-1 的 ISR 中有 broker 3 和 4，而 orders-0 也需要 broker 3。',
    success:
      'broker 2 和 4 都不再同步，orders-1 只剩一个同步副本，会拒绝 acks=all 的写入。orders 的另外两个分区各有两个，仍然够用。',
  },
};
