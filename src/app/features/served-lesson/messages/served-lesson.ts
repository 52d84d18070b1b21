import { messages } from '#i18n/messages';

export const servedLesson = messages('served-lesson', {
  fixAndSave: 'Fix the file and save it again.',
  lastVersionStays: 'Until then, the page keeps the last version that it could open.',
  bannerName: 'Problems in the lesson file',
  hideButton: 'Hide until the next save',
});
