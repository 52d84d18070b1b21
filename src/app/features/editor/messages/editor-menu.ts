import { messages } from '#i18n/messages';

/** The few texts of the editor that the page needs before the editor is loaded. */
export const editorMenu = messages('editor-menu', {
  turnIntoLesson: 'Turn into a lesson',
  editCopy: 'Edit a copy',
  editLesson: 'Edit lesson',
});
