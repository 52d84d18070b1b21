import type { Translation } from '../../../../i18n/messages';
import type { lesson as english } from './lesson';

export const lesson: Translation<typeof english> = {
  exercise: (number, title) => `练习 ${number}：${title}`,
  solvedARunOf: (frame) => `✓ 已解出：你的一次运行在第 ${frame} 帧展示了它。`,
  showIt: '打开它',
  aHint: '提示',
  referenceAnswer: '参考答案',
  openItsScenario: '打开对应的场景',
  right: '答对了。',
  notSo: '不对。',
  theModelSays: (label) => `模型的答案是：${label}。`,
  itWouldBeSo: (because, value) =>
    `你的答案在这种情况下成立：${because}${value === '.' ? '。' : value}`,
  oftenBelieved: '常见的误解：',
  inKafka: '在 Kafka 4.4 中：',
  seeItHappen: '看它发生',
  askAgain: '再问一次',
  predictionRegion: '先预测，再继续',
  predictLead: '预测：',
  solvedBadge: '✓ 已解出',
  hintAndAnswer: '提示与答案',
  finishExercise: '完成',
  leaveExercise: '退出练习',
};
