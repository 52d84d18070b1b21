import type { Translation } from '../../../../i18n/messages';
import type { lesson as english } from './lesson';

export const lesson: Translation<typeof english> = {
  exerciseTitle: (number, title) => `练习 ${number}：${title}`,
  solvedAtFrame: (frame) => `✓ 已解出：见你某次运行的第 ${frame} 帧。`,
  showSolutionButton: '查看我的解法',
  hintHeading: '提示',
  referenceAnswer: '参考答案',
  openScenarioButton: '打开对应的场景',
  correct: '答对了。',
  incorrect: '不对。',
  correctAnswer: (answer) => `答案是：${answer}。`,
  assumes: (assumption) => `你的答案误以为：${assumption}。`,
  misconceptionLead: '常见的误解：',
  correctionLead: '在 Kafka 4.4 中：',
  showOutcomeButton: '看看结果',
  answerAgainButton: '重新作答',
  predictionRegion: '先预测，再继续',
  predictLead: '预测：',
  solvedBadge: '✓ 已解出',
  hintAndAnswer: '提示与答案',
  finishExercise: '完成',
  leaveExercise: '退出练习',
};
