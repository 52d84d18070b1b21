import { counted } from '#i18n/counted';
import { messages } from '#i18n/messages';

/** The file with all of a person's work. */
export const allWork = messages('all-work', {
  heading: 'Keep your work',
  workIsLocal:
    'Your progress, runs, lessons, talks, drills and homework are stored only in this browser, which may delete them. Safari does so after seven days without a visit. One file keeps them all, and opening it in another browser adds them to the work there.',
  save: 'Save all my work',
  open: 'Open saved work',
  saved: (name: string) => `Your work is saved as ${name}.`,
  leftOutTitle: 'Some work was left out',
  leftOut: (name: string) =>
    `Your work is saved as ${name}, except for the following, which is damaged or exceeds a limit. It stays in this browser, where you can save each run, lesson or talk as a file of its own.`,
  storageFailing:
    'Browser storage is full or unavailable, so the file was not opened and nothing was changed. Free some space, or open the file in another browser.',
  partlyStored:
    'The runs and lessons in the file were stored, but browser storage did not take its progress, talks, drills and homework. Free some space, and open the file again.',

  openedTitle: 'Your work is merged',
  added: 'The file added:',
  replaced: 'The file had newer versions of:',
  keptBoth:
    'Where both browsers had made changes, both versions are kept. The file’s versions are:',
  stayed: 'The file has other versions of the following, and this browser keeps its own:',
  nothingNewTitle: 'Nothing was changed',
  nothingNew: 'The work in the file is already in this browser, in the same or a newer version.',

  runs: (count: number) => counted(count, 'run'),
  lessons: (count: number) => counted(count, 'lesson of your own', 'lessons of your own'),
  talks: (count: number) => counted(count, 'talk'),
  run: (title: string) => `The run “${title}”`,
  lesson: (title: string) => `The lesson “${title}”`,
  talk: (title: string) => `The talk “${title}”`,
  progress: (count: number) => `Progress in ${counted(count, 'scenario')}`,
  answers: (count: number) => counted(count, 'answered prediction'),
  challenges: (count: number) => counted(count, 'solved challenge'),
  goals: (count: number) => counted(count, 'sandbox goal'),
  exercises: (count: number) => counted(count, 'solved exercise'),
});
