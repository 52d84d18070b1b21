import type { Translation } from '#i18n/messages';
import type { recap as english } from './recap';

export const recap: Translation<typeof english> = {
  summary: (finished, solved, count) =>
    `${count} 节课中你学完了 ${finished} 节，${count} 个挑战中你完成了 ${solved} 个。`,
  goToLesson: (number) => `继续学第 ${number} 课`,
  lessonsHeading: '各课要点',
  lessonTitle: (number, title) => `第 ${number} 课 · ${title}`,
  new: '尚未开始',
  begun: '尚未学完',
  finished: '已学完',
  challengeSolved: '挑战已完成',
  challengeNotSolved: '挑战未完成',
  predictionsHeading: '你的预测',
  noneAnswered: '你还没有在这个浏览器里回答过这一部分的预测题。',
  predictionsSummary: (answered, count, right) =>
    `${count} 道预测题中你回答了 ${answered} 道，其中 ${right} 道第一次就答对了。`,
  givenAnswer: '你的回答',
  rightAnswer: '正确答案',
  reviewQuestion: (number) => `到第 ${number} 课重看这道题`,
};
