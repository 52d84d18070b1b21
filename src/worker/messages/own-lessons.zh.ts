import type { Translation } from '../../i18n/messages';
import type { ownLessons as english } from './own-lessons';

export const ownLessons: Translation<typeof english> = {
  theLesson: '该课程',
  copyTitle: (title) => `${title}（副本）`,
  startName: '开始',
  startCaption: '集群启动。',
  tooManyCommands: (count, limit) => `此运行有 ${count} 条命令，而一节课程最多只能有 ${limit} 条。`,
  branchEarlier: '请在更早的位置创建分支，再把该分支转为课程。',
};
