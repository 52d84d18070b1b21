import type { Translation } from '#i18n/messages';
import type { editorMenu as english } from './editor-menu';

export const editorMenu: Translation<typeof english> = {
  turnIntoLesson: '转为课程',
  editCopy: '复制并编辑',
  editLesson: '编辑课程',
};
