import { joined } from '../../../i18n/characters';
import type { Translation } from '../../../i18n/messages';
import type { lessonEnding as english } from './lesson-ending';

export const lessonEnding: Translation<typeof english> = {
  takeaway: (text) => `要点：${text}`,
  takeawayLead: '要点：',
  challengeLead: '挑战：',
  solvedLead: '✓ 挑战成功。',
  relatedLead: '深入了解：',
  showHintButton: '查看提示',
  hideHintButton: '收起提示',
  backButton: '上一步',
  nextButton: '下一步',
  challengeButton: '开始挑战',
  nextLessonButton: '下一课',
  finishButton: '完成本部分',
  howToAct: '点击 broker、客户端或 controller 进行操作。每次操作之后，时钟会自行运行。',
  settling: '时钟正在运行…',
  earlierMoment: '这是你这次尝试中较早的时刻。操作会从这里继续。',
  notYetLead: '还没有完成，',
  nextPartLead: (part) => `第 ${part} 部分还没有完成，`,
  because: (reason) => joined('因为', reason, '。'),
  partsDone: (done, parts) => `${parts} 个部分中已完成 ${done} 个。`,
  tryAgainButton: '再试一次',
  actionRemedy: (remedy) => `请${remedy}。`,
  timeRemedy: (remedy) => `请按“播放”，${remedy}。`,
  newAttemptRemedy: (remedy) => `请再试一次，这次${remedy}。`,
};
