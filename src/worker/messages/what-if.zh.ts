import type { Translation } from '../../i18n/messages';
import type { whatIf as english } from './what-if';

export const whatIf: Translation<typeof english> = {
  questionStep: '之前',
  faultStep: '变化',
  outcomeStep: '结果',
  after: (time) => `${time} 后`,
  producerWrites: (acks) => `生产者以 acks=${acks} 持续写入。`,
  nothingLost: '没有丢失任何记录，也没有写入等待超过 1 s。',
  nothingMoreLost: '没有再丢失记录，也没有写入等待超过 1 s。',
  dependsOnTiming: (acks) => `使用 acks=${acks} 时，在别的时刻更换 leader 可能丢失记录。`,
  noLoss: '没有丢失已确认的记录。',
  beganEarlier: (time) => `等待在这个假设之前 ${time} 就已开始。`,
  notRetried: '一个先前已在等待的请求失败了，因为它发送时不带重试。',
  notPossible: '这一步不可能发生这种情况',
  chooseAnother: '请选择别的问题。',
  computing: '正在计算答案…',
};
