import type { Translation } from '#i18n/messages';
import type { servedLesson as english } from './served-lesson';

export const servedLesson: Translation<typeof english> = {
  fixAndSave: '请修正文件后再次保存。',
  lastVersionStays: '在此之前，页面会保留上一个能打开的版本。',
  bannerName: '课程文件中的问题',
  hideButton: '隐藏，直到下次保存',
};
