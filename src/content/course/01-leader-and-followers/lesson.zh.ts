import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: 'Leader 与 follower',
  summary: '一个分区保存在三个 broker 上。客户端只与 leader 通信，follower 复制它的日志。',
  beats: {
    start: {
      name: '三个副本',
      text: '你的主题存放在三个 broker 上，记录却只发往其中一个。每个 broker 都有这个分区的一份拷贝，称为副本。戴王冠的是 leader，其余是 follower，它们用拉取请求向 leader 索取下一条记录。',
    },
    append: {
      name: 'leader 追加记录',
      text: '生产者把“a”发给 leader，leader 将它追加到日志。日志是一串有序的记录，记录在其中的位置叫偏移量。第一条记录的偏移量是 0。',
    },
    copied: {
      name: 'follower 拉取',
      text: 'follower 像消费者一样，通过拉取来复制“a”。leader 从不主动推送。每个 follower 都有一个拉取请求等在 leader 上，一有新记录，leader 就立即响应。',
    },
    rejected: {
      name: 'follower 拒绝写入',
      text: 'broker 2 以 NOT_LEADER_OR_FOLLOWER 拒绝了“b”。只有 leader 接受写入。顺序由一个 broker 决定，所以各副本在同一偏移量上保存的是同一条记录。',
      question: {
        ask: '这一次，生产者把“b”发给了身为 follower 的 broker 2。它会收到什么响应？',
        ifOnly: [null, 'follower 也接受写入，或者会把写入转发给 leader'],
      },
    },
    retried: {
      name: '生产者重试',
      text: '生产者改把“b”发给 leader，三个副本都保存了它。Kafka 客户端会替你完成这一步：查出当前的 leader，然后重试。',
    },
    behind: {
      name: 'broker 3 落后',
      text: 'broker 3 因垃圾回收而暂停，落后了一条记录。日志中下一条记录将得到的偏移量，称为日志末端偏移量（LEO）。broker 3 还没有“c”，所以它的 LEO 只有 2。',
    },
    'caught up': {
      name: 'broker 3 追上',
      text: 'broker 3 恢复运行，从自己日志的末尾继续复制。每个 follower 都按自己的节奏复制。现在每个副本的 LEO 都是 3。',
    },
    read: {
      name: '消费者读取',
      text: '消费者从 leader 读到全部三条记录。默认情况下，follower 不为客户端提供服务。它们的作用是在 leader 故障时接替它。',
    },
  },
  tryIt: {
    question: 'follower 会落后多少？',
    explanation: 'leader 每秒收到一条记录，但从不主动推送。broker 3 再次拉取时就会追上。',
    slider: 'broker 3 停止拉取的时长',
    regions: [
      { name: '跟得上', headline: 'broker 3 一直在拉取，所以拥有每一条记录。' },
      {
        name: '落后',
        headline: '{value} 没有拉取之后，broker 3 缺少 leader 的 {outcome} 条记录。',
      },
    ],
  },
  conclusion: {
    takeaway:
      '写入全都发往一个 broker，因为它是分区的 leader。follower 按自己的节奏拉取它的日志，因此可能落后。',
    task: '让 broker 2 落后 leader 两条记录。',
    hint: '暂停 broker 2，再让生产者先后发送两条记录。',
    success: 'broker 2 至少落后了两条记录。leader 不会推送，所以 follower 只有自己拉取到的记录。',
  },
};
