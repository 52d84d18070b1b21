/** The limits of a lesson that a user writes or opens from a file. Lengths count characters. */

export const LESSON_BYTES_MAX = 1024 * 1024;
export const LESSON_COMMANDS_MAX = 2_000;
/** A caption, a question, a summary or any other prose. */
export const LESSON_TEXT_MAX = 1_000;
/** A step's label or name. */
export const STEP_NAME_MAX = 60;
export const CHOICES_MAX = 6;
/** Any other list, such as keywords or checks. */
export const LESSON_LIST_MAX = 500;
/** Lessons that one playlist carries. */
export const PLAYLIST_LESSONS_MAX = 50;
/** Kafka's longest topic name, a hyphen and two digits. */
export const PARTITION_NAME_MAX = 252;
