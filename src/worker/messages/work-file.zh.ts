import type { Translation } from '#i18n/messages';
import type { workFile as english } from './work-file';

export const workFile: Translation<typeof english> = {
  saving: '正在保存你的全部成果…',
  opening: '正在打开你保存的成果…',
  tooLarge: (size, limit) =>
    `你的成果共有 ${size} MiB，而一个文件最多容纳 ${limit} MiB，因此没有保存文件。`,
  makeRoom: '请把图片最多的讲座或最长的运行单独存为文件，在这里删除它们，然后重试。',
  notStored:
    '无法存储文件中的成果。浏览器存储可能已满或不可用，也可能是另一个标签页修改了同一项成果。请腾出一些空间，关闭 isrscope 的其他标签页，然后重新打开文件。',
};
