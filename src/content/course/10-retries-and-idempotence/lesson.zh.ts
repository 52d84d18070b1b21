import type { ScenarioTexts } from '#i18n/lesson-texts';
import type { LabelOf } from '#lessons/scenario';
import type { scenario } from './lesson';

export const texts: ScenarioTexts<LabelOf<typeof scenario>> = {
  title: '重试与幂等性',
  summary: '请求超时，生产者重试。没有幂等性，记录就会被保存两次。',
  beats: {
    start: {
      name: '请求失败时',
      text: '你的付款请求超时了，三个 broker 却都存下了它。生产者遇到错误或超时会重试，哪怕第一次尝试已经成功。这个生产者先使用 enable.idempotence=false。',
    },
    timeout: {
      name: '请求超时',
      text: 'broker 3 暂停了，“a”的 acks=all 请求超时了。这个生产者的 request.timeout.ms 是 2 秒。超时并不会把“a”从 leader 的日志里删掉。',
    },
    committed: {
      name: '记录还是提交了',
      text: 'broker 3 恢复运行，“a”最终还是提交了。生产者无从得知，它只看到了超时，所以会在退避 100 毫秒后自动重试。',
    },
    duplicate: {
      name: '重试造成重复',
      text: 'leader 又追加了一次“a”。请求里没有任何信息表明这是重试，broker 也不会比较记录的内容。',
      question: {
        ask: '生产者再次发送“a”。之后 leader 的日志里是什么？',
        ifOnly: [null, 'leader 能认出这个请求是重试'],
      },
    },
    idempotent: {
      name: '开启幂等性',
      text: '现在生产者开启了幂等性：每个批次都标有生产者 ID 和序列号。“b”的序列号是 0。这两个数字写在日志里，随记录一起复制。broker 3 又暂停了。',
    },
    again: {
      name: '再次超时',
      text: '请求又一次超时，记录也又一次照样提交了。生产者将用同样的生产者 ID 和序列号重试“b”。',
    },
    recognized: {
      name: '重试被识别',
      text: 'leader 认出这是重试，直接确认而不再追加。这个生产者的序列号 0 已经保存过，所以它返回原来的偏移量 2。',
      question: {
        ask: '生产者再次发送“b”，序列号仍是 0。应用的回调会得到什么？',
        ifOnly: [null, 'leader 把重复的序列号当作错误'],
      },
    },
    read: {
      name: '只有“a”重复了',
      text: '消费者读到两次“a”，而“b”和下一条记录“c”都只有一次。Java 生产者默认开启幂等性。它只管生产者自己的重试，管不了你的代码调用两次 send()。',
    },
  },
  tryIt: {
    question: '你发送一条记录，超时为 2 秒。它会被存几次？',
    explanation: '每次请求超时（这里是 2 秒）后生产者都会重试。启用幂等后，leader 能识别这些重试。',
    outcomeLabel: '“a”在日志中出现的次数',
    slider: 'broker 3 使响应推迟',
    regions: [
      { name: '重复', headline: 'leader 追加了每一次重试，所以“a”被存了 {outcome} 次。' },
      { name: '有重试，只存一次', headline: '生产者重试了，但 leader 认出“a”，只存一次。' },
      { name: '没有重试', headline: '响应在超时之前到达，所以“a”只发送和存储一次。' },
    ],
  },
  conclusion: {
    takeaway:
      '超时并不代表写入失败，所以重试可能扣两次款。请保持幂等性开启，这样 leader 才能认出重试，只保存一份记录。',
    task: '生产者马上要重试“b”。先让 broker 2 成为 leader，看看它能否认出这次重试。',
    hint: '用电源按钮让 broker 1 崩溃。生产者会不断重试，直到找到新的 leader。',
    success:
      'broker 2 复制记录时也复制了生产者 ID 和序列号，所以它确认了这次重试，没有追加任何记录。',
  },
};
