/** The limits of a lesson that a user writes or opens from a file. Lengths count characters. */

/** Characters of a lesson in Markdown, with its pictures and the lessons that it carries. */
export const LESSON_BYTES_MAX = 8 * 1024 * 1024;
/** Characters of a lesson in JSON, which needs more of them for the same lesson. */
export const LESSON_JSON_MAX = 16 * 1024 * 1024;
/** Characters of a lesson in Markdown, without its pictures. */
export const LESSON_MARKDOWN_MAX = 1024 * 1024;
/** Lines of a lesson in Markdown. */
export const LESSON_LINES_MAX = 20_000;
/** Commands of a lesson, and items of a list of record values. */
export const LESSON_COMMANDS_MAX = 2_000;
/** Characters of a caption, a question, a summary or any other prose. */
export const LESSON_TEXT_MAX = 1_000;
/** Characters of a step's label. */
export const STEP_NAME_MAX = 60;
/** Characters of a paragraph or a block of code on a slide. */
export const BLOCK_TEXT_MAX = 10_000;
/** Levels of a list below its first. */
export const LIST_DEPTH_MAX = 8;
/** The planned length of a presentation, in minutes. */
export const LESSON_MINUTES_MAX = 600;
/** Choices of a question. */
export const CHOICES_MAX = 6;
/** Steps that the editor proposes for a run. */
export const PROPOSED_STEPS_MAX = 12;
/** Moves of a challenge's solution. */
export const SOLUTION_MOVES_MAX = 8;
/** Items of any other list, such as keywords or checks. */
export const LESSON_LIST_MAX = 500;
/** Lessons that one talk carries. */
export const PLAYLIST_LESSONS_MAX = 50;
/** Characters of a partition's name: Kafka's longest topic name, a hyphen and two digits. */
export const PARTITION_NAME_MAX = 252;

/** Values of the slider of a Try it. */
export const TRY_VALUES_MAX = 200;
/** Options of its switch. */
export const TRY_OPTIONS_MAX = 4;
/** Regions of its chart, and conditions of a region. */
export const TRY_REGIONS_MAX = 8;
/** Commands of its run. */
export const TRY_COMMANDS_MAX = 200;
/** Cluster time of its run at any value, in ms. */
export const TRY_RUN_MS_MAX = 600_000;
