import type { Translation } from '../../../i18n/messages';
import type { lessonEnding as english } from './lesson-ending';

export const lessonEnding: Translation<typeof english> = {
  takeaway: (text) => `要点：${text}`,
  takeawayLead: '要点：',
  challengeLead: '挑战：',
  solvedLead: '✓ 挑战成功。',
  relatedLead: '深入了解：',
  howToAct: '点击 broker 或客户端即可操作。',
  clockAdvances: (duration) => `每次操作后，时钟会自动前进 ${duration}。`,
  showHintButton: '查看提示',
  hideHintButton: '收起提示',
  backButton: '上一步',
  nextButton: '下一步',
  challengeButton: '开始挑战',
  startOverButton: '重来',
  nextLessonButton: '下一课',
  finishButton: '完成课程',
};
