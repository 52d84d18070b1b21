import type { list as english } from './list';
import type { Translation } from '../../../../i18n/messages';

/** Chinese of list.ts. */
export const list: Translation<typeof english> = {
  begun: '已开始',
  finished: '已完成',
  notOpened: '尚未打开',
  ofFinished: (done, count) => `${count} 个中完成了 ${done} 个`,
  of: (done, count) => `${done} / ${count}`,
  progressIn: (title) => `“${title}”的进度`,
  progressStaysInThis: '进度只保存在这个浏览器里',
  exercises: '练习',
  notSolvedYet: '尚未解出',
  solved: '已解出',
  myRuns: '我的运行',
  steps: (steps) => `${steps} 步`,
  saveAsAFile: (title) => `把“${title}”存为文件`,
  saveAsAFile2: '存为文件',
  delete: (title) => `删除“${title}”`,
  delete2: '删除',
  giveACommandIt: '打开沙盒，或在课程的舞台上操作，就会开始你自己的运行。',
  openARunFile: '打开运行文件',
};
