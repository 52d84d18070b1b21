import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '一条记录如何被提交',
  summary: '所有同步副本都有了一条记录，它才算提交，消费者才能读到它。',
  beats: {
    start: {
      name: '同步副本',
      text: '记录已经到了 leader，你的消费者却读不到。leader 和跟得上它的 follower 称为同步副本，简称 ISR。它们都有了某条记录，这条记录才算已提交。',
    },
    append: {
      name: 'leader 追加记录',
      text: 'leader 追加了“a”和“b”，它们还没有提交。未提交的记录带有斜线。它们正发往两个 follower，会先到达 broker 2。',
    },
    stored: {
      name: 'broker 2 再次拉取',
      text: 'broker 2 保存了两条记录，接着从偏移量 2 再次拉取。follower 不会单独发送确认。请求偏移量 2，就等于告诉 leader：之前的记录我都有了。',
    },
    tracked: {
      name: 'leader 记下进度',
      text: 'leader 记下 broker 2 已到达偏移量 2。进度条表示各 follower 的进度。竖线是高水位，它之前的记录都已提交。高水位停在 ISR 中最短的进度条末端。',
    },
    invisible: {
      name: '消费者读不到',
      text: '消费者什么也没读到，因为它只能读取已提交的记录。两个 broker 已有“a”和“b”，但 broker 3 也在 ISR 中，而它还没有收到。',
    },
    'all stored': {
      name: 'broker 3 保存记录',
      text: 'broker 3 保存了这两条记录，但 leader 还不知道。leader 要从 broker 3 的下一次拉取中得知，这个请求刚刚发出。',
    },
    committed: {
      name: '记录已提交',
      text: '高水位推进到 2，两条记录都已提交。它指向最后一条记录的下一个位置。follower 还不知道这个新值，所以它们的副本仍带斜线。',
      question: {
        ask: '两条记录的偏移量是 0 和 1。这个拉取请求到达 leader 后，高水位是多少？',
        ifOnly: [null, '高水位是最后一条已提交记录的偏移量', 'ISR 中还有别的成员缺少这两条记录'],
      },
    },
    read: {
      name: '已确认，可读取',
      text: '生产者收到了确认，消费者也读到了两条记录。follower 要稍后从下一次拉取响应中才得知记录已提交。',
    },
  },
  tryIt: {
    question: 'broker 2 晚了 3 秒。记录何时提交？',
    explanation: '高水位跟随最慢的同步副本，所以加快其他副本没有任何作用。',
    outcomeLabel: '“a”提交所需的时间',
    slider: 'broker 3 晚了',
    regions: [
      {
        name: 'broker 2 最慢',
        headline: 'broker 3 先拿到“a”，但提交要等 broker 2，共 {outcome}。',
      },
      {
        name: 'broker 3 最慢',
        headline: 'broker 2 先拿到“a”，但提交要等 broker 3，共 {outcome}。',
      },
    ],
  },
  conclusion: {
    takeaway:
      '所有同步副本都拉取到一条记录，它才算提交，你的消费者才能读到。高水位标出的就是这个位置。',
    task: '先让一条新的 acks=all 记录无法提交，再让它完成提交。',
    hint: '暂停一个 follower，再让生产者发送一条记录，运行时钟，最后让这个 follower 恢复运行。',
    success:
      '这次写入不得不等待。只有每个 ISR 成员都拉取了一条记录或已离开 ISR，高水位才会越过它。',
  },
};
