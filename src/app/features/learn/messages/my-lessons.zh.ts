import type { Translation } from '#i18n/messages';
import type { myLessons as english } from './my-lessons';

export const myLessons: Translation<typeof english> = {
  heading: '我的课程',
  empty:
    '要编写课程，请打开任意运行或场景，然后在右上角的菜单中选择“转为课程”或“复制并编辑”。也可以把课程的 Markdown 文件拖到这里。',
  facts: (minutes, model) => `${minutes} 分钟 · ${model}`,
  actionsFor: (title) => `对“${title}”的操作`,
  edit: '编辑',
  rename: '重命名',
  duplicate: '创建副本',
  download: '下载',
  delete: '删除',
  titleLabel: '标题',
  saveTitle: '保存',
  deleted: (title) => `已删除课程“${title}”。`,
  restored: (title) => `已恢复课程“${title}”。`,
  undo: '撤销',
  damaged: (id, problem) => `无法读取课程 ${id}：${problem}。请下载该文件后修复。`,
};
