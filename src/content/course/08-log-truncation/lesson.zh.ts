import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '日志截断',
  summary: '前任 leader 有一些新 leader 从未收到的记录。即使它们已按 acks=1 确认，也会被删除。',
  beats: {
    start: {
      name: '日志必须一致',
      text: '你最近的两次写入得到了确认，却只有一个失联的 broker 存着它们。follower 的日志必须与 leader 的逐个偏移量一致。故障转移之后，某个副本可能有新 leader 从未收到的记录。',
    },
    healthy: {
      name: '所有副本都存下“a”',
      text: '生产者发送“a”，三个副本都存下了它。到目前为止，三份日志完全相同。',
    },
    isolated: {
      name: '只有 broker 1 有',
      text: 'broker 1 与集群断开了，却仍按 acks=1 确认了“b”和“c”。生产者连得上它，follower 连不上。这两条记录没有提交。',
    },
    elected: {
      name: 'broker 2 当选',
      text: 'broker 2 只有“a”，却因为在副本列表中排在下一位而当选。这是一次正常的选举：broker 2 拥有全部已提交的记录。但那两条已确认的记录就此丢失，因为新的 leader 没有它们。',
      question: {
        ask: '那两条已确认的记录只有 broker 1 才有。它的会话过期之后，谁是 leader？',
        ifOnly: [
          null,
          'controller 优先选择日志最长的副本',
          '新的 leader 必须拥有所有已确认的记录，而不只是已提交的记录',
        ],
      },
    },
    diverged: {
      name: '日志出现分歧',
      text: '新的 leader 在偏移量 1 提交了“d”，日志由此出现分歧。在同一偏移量上，broker 1 保存的是 epoch 0 的“b”。只比较偏移量发现不了这个冲突。',
    },
    'steps down': {
      name: 'broker 1 成为 follower',
      text: '网络恢复，broker 1 成为 broker 2 的 follower。它仍处于被隔离状态，所以还不能加入 ISR。它的第一次拉取请求偏移量 3，同时说明自己的最后一条记录来自 epoch 0。',
    },
    truncated: {
      name: 'broker 1 截断日志',
      text: 'broker 1 截断日志，删除了“b”和“c”。leader 在响应中说，在它的日志里 epoch 0 结束于偏移量 1，所以从这里往后的记录都必须删掉。',
    },
    rejoined: {
      name: '日志重新一致',
      text: 'broker 1 拉取到“d”，重新加入 ISR。三份日志又完全一致了。永远以 leader 的日志为准，记录不会被合并。',
    },
    lost: {
      name: '已确认却丢失',
      text: '“b”和“c”都得到过确认，却永远不会被消费者读到。这就是 acks=1 的风险。如果用 acks=all，生产者会收到错误，还可以重试。',
    },
  },
  tryIt: {
    question: '记录在 leader 上积压，直到 follower 在第 4.9 秒拉取。崩溃会丢几条？',
    explanation:
      '崩溃丢失的是 follower 还没拉取的记录：每写一次多一条，拉取之后一条不丢。只有 acks=1 已经确认了这些记录。',
    slider: 'leader 崩溃的时刻',
    regions: [
      { name: '已确认，却丢失', headline: 'broker 1 恢复后，截断了它确认过的 {outcome} 条记录。' },
      { name: '从未确认', headline: 'broker 1 恢复后，只截断了它从未确认的记录。' },
      { name: '及时复制', headline: 'follower 在崩溃前已拉取全部记录，所以没有截断。' },
    ],
  },
  conclusion: {
    takeaway:
      '这两次写入按 acks=1 得到确认，却从未提交。旧 leader 借助 leader epoch 找到日志的分歧点，把它们截断了。请使用 acks=all。',
    task: '让现任 leader broker 2 截断一条记录。',
    hint: '让 broker 2 与集群断开，发送一条记录，运行时钟，最后恢复它的连接。',
    success:
      'broker 2 有一条新 leader 没有的记录。成为 follower 后，它删掉了这条记录，因为总是以 leader 的日志为准。',
  },
};
