import type { Translation } from '#i18n/messages';
import type { addedHomework as english } from './added-homework';

export const addedHomework: Translation<typeof english> = {
  practice: (count) => `${count} 项演练的练习记录`,
  homeworkDrills: (count) => `${count} 项演练的作业记录`,
  homeworkChallenges: (count) => `${count} 个挑战的作业记录`,
  names: (count) => `你在 ${count} 份作业中使用的姓名`,
  assignments: (count) => `${count} 个布置为作业的挑战`,
  draft: '你正在布置的作业',
};
