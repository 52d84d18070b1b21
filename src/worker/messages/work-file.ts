import { messages, type Value } from '#i18n/messages';

/** Saving and opening the file with all of a person's work. */
export const workFile = messages('work-file', {
  saving: 'Saving all your work…',
  opening: 'Opening your saved work…',
  tooLarge: (size: Value, limit: Value) =>
    `Your work takes ${size} MiB, and one file can hold ${limit} MiB, so no file was saved.`,
  makeRoom:
    'Save your talks with the most pictures, or your longest runs, as files of their own. Then delete them here, and try again.',
  notStored:
    'The work in the file could not be stored. Browser storage may be full or unavailable, or another tab may have changed the same work. Free some space, close other tabs of isrscope, and open the file again.',
});
