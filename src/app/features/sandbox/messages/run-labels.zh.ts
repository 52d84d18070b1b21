import type { Translation } from '#i18n/messages';
import type { runLabels as english } from './run-labels';

export const runLabels: Translation<typeof english> = {
  newClusterTitle: '沙盒，整个集群',
  newRunTitle: (model) => `沙盒，${model}`,
  branchOfLesson: '你正在自己的分支上，课程保持不变。',
  branchOfRun: '你正在一个分支上，原来的运行保持不变。',
  backToLesson: '回到课程',
  backToRun: '回到原来的运行',
};
