import type { Translation } from '#i18n/messages';
import type { caption as english } from './caption';

export const caption: Translation<typeof english> = {
  region: '解说',
  ahead: '已暂停，尚未到达这一步：',
  whyButton: '为什么？',
  eventsButton: '事件',
  backButton: '上一步',
  nextButton: '下一步',
  skipButton: '跳到下一个变化',
  replayButton: '重放',
  continueButton: '继续',
  showCauses: '查看原因',
  invariantsViolated: (count) => `${count} 条不变式被违反`,
  knownGap: 'Kafka 的已知缺口，没有丢失记录',
  violatedHere: (invariant) => `不变式被违反：${invariant}`,
  rewindHint: '这是怎么发生的？点“下一步”倒回开头。',
  callLead: '调用：',
  printedLead: '输出：',
};
