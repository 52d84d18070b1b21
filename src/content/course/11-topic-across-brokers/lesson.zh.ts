import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '主题分布在多个 broker 上',
  summary: '每个分区都有自己的副本和 leader。记录的键决定它进入哪个分区。',
  beats: {
    start: {
      name: '六个分区',
      text: '你向同一个主题发送了四条记录，它们却进了不同的日志。主题被分成多个分区，每个分区单独复制。这里每一行是一个 broker，每一列是一个分区。',
    },
    key: {
      name: '键决定分区',
      text: '记录“a”的键是 alice，生产者按它的哈希值选中 orders-1。它是该主题的四个分区之一，只有这个分区的 leader 和 follower 会存下这条记录，broker 1 不会见到它。',
    },
    'other keys': {
      name: '不同的键，不同的 leader',
      text: '“b”、“c”和“d”带有另外三个键，落在别的分区，所以由别的 broker 接收写入。主题就是这样突破单机容量的。每个分区的偏移量都各自从 0 开始。',
    },
    'same key': {
      name: '还是同一个键',
      text: '生产者再次选择 orders-1。它用键的哈希值对分区数取模。',
      question: {
        ask: '记录“a”的键是 alice。生产者现在用同一个键发送“e”。它会进入哪个分区？',
        ifOnly: [null, '生产者轮流使用各个分区', '生产者沿用上一次的分区'],
      },
    },
    ordered: {
      name: '分区内有序',
      text: '“e”存在“a”之后，所以同一个键的记录保持顺序。Kafka 只保证分区内的顺序。“b”和“c”之间没有先后之分。增加分区会让键换到别的分区。',
    },
    replicas: {
      name: '只有两个副本的主题',
      text: '主题 audit 有自己的副本因子，所以“f”和“g”各只有两份。每个 broker 都是一些分区的 leader，同时是另一些分区的 follower。这里没有哪个 broker 存有全部数据。',
    },
    shutdown: {
      name: 'broker 4 关闭',
      text: 'broker 4 关闭，在它上面有副本的四个分区都变得副本不足。只有 orders-3 需要新的 leader。orders-0 和 audit-0 在它上面没有副本，不受影响。',
      question: {
        ask: 'broker 4 正在关闭。六个分区中会有几个副本不足，也就是 ISR 成员少于副本数？',
        ifOnly: [
          null,
          '只有以 broker 4 为 leader 的分区受影响',
          '每个 broker 都存有每个分区的副本',
          'Kafka 会自动把副本搬到别的 broker 上',
        ],
      },
    },
  },
  tryIt: {
    question: '更多分区能分散负载吗？',
    explanation: '同一个键的记录都进入同一个分区，所以三个键最多用到三个分区。',
    slider: '主题的分区数：',
    switch: { label: '不同的键', options: ['3', '1'] },
    regions: [
      { name: '全部用到', headline: '这些键把记录分散到每一个分区。' },
      { name: '有的空着', headline: '记录只进入 {value} 个分区中的 {outcome} 个。' },
    ],
  },
  conclusion: {
    takeaway:
      '记录只在分区内有序，所以请给相关的记录使用同一个键。每个分区都有自己的副本、leader 和 ISR。',
    task: '让分区 audit-1 离线，然后让每个分区重新拥有 leader。',
    hint: '停掉 broker 2 和 4，audit-1 的两个副本就在它们上面。每停一个就运行时钟，然后重启最后停掉的那一个。',
    success:
      'audit-1 曾经离线，现在又有了 leader。每个分区只在自己的副本中选举 leader，所以别的 broker 无法接任。',
  },
};
