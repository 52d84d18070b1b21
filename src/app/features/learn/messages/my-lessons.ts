import { messages, type Value } from '#i18n/messages';

/** The user’s own lessons on Learn. */
export const myLessons = messages('my-lessons', {
  heading: 'My lessons',
  empty:
    'To write a lesson, open any run or scenario and choose “Turn into a lesson” or “Edit a copy” in the menu at the top right. You can also drop a lesson’s Markdown file here.',
  facts: (minutes: Value, model: Value) => `${minutes} min · ${model}`,
  actionsFor: (title: Value) => `Actions for “${title}”`,
  edit: 'Edit',
  rename: 'Rename',
  duplicate: 'Duplicate',
  download: 'Download',
  delete: 'Delete',
  titleLabel: 'Title',
  saveTitle: 'Save',
  deleted: (title: Value) => `The lesson “${title}” was deleted.`,
  restored: (title: Value) => `The lesson “${title}” was restored.`,
  undo: 'Undo',
  damaged: (id: Value, problem: Value) =>
    `The lesson ${id} cannot be read: ${problem}. Download it to repair the file.`,
});
