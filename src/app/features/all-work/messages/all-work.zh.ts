import type { Translation } from '#i18n/messages';
import type { allWork as english } from './all-work';

export const allWork: Translation<typeof english> = {
  heading: '保留你的成果',
  workIsLocal:
    '你的进度、运行、课程、讲座、演练和作业只保存在这个浏览器里，浏览器可能会删除它们（Safari 会在七天未访问后删除）。一个文件就能保存全部内容；在另一个浏览器中打开它，这些内容会并入那里的成果。',
  save: '保存我的全部成果',
  open: '打开保存的成果',
  saved: (name) => `你的成果已保存为 ${name}。`,
  leftOutTitle: '部分成果未能保存',
  leftOut: (name) =>
    `你的成果已保存为 ${name}，但以下内容已损坏或超出限制，没有包含在内。它们仍在这个浏览器里，你可以把每个运行、课程或讲座单独存为文件。`,
  storageFailing:
    '浏览器存储已满或不可用，因此没有打开文件，也没有做任何更改。请腾出一些空间，或在另一个浏览器中打开文件。',
  partlyStored:
    '文件中的运行和课程已存储，但浏览器未能存储其中的进度、讲座、演练和作业。请腾出一些空间，然后重新打开文件。',

  openedTitle: '你的成果已合并',
  added: '文件添加了：',
  replaced: '文件带来了以下内容的较新版本：',
  keptBoth: '两个浏览器都修改过以下内容，因此两个版本都已保留。来自文件的版本是：',
  stayed: '文件中有以下内容的其他版本，这个浏览器保留了自己的版本：',
  nothingNewTitle: '没有任何更改',
  nothingNew: '这个浏览器已有文件中的全部内容，或它们的较新版本。',

  runs: (count) => `${count} 个运行`,
  lessons: (count) => `${count} 节你自己的课程`,
  talks: (count) => `${count} 个讲座`,
  run: (title) => `运行“${title}”`,
  lesson: (title) => `课程“${title}”`,
  talk: (title) => `讲座“${title}”`,
  progress: (count) => `${count} 个场景的进度`,
  answers: (count) => `${count} 道预测题的答案`,
  challenges: (count) => `${count} 个已完成的挑战`,
  goals: (count) => `${count} 个沙盒目标`,
  exercises: (count) => `${count} 道已完成的练习`,
};
