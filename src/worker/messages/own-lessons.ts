import { messages, type Value } from '../../i18n/messages';

export const ownLessons = messages('own-lessons', {
  theLesson: 'the lesson',
  copyTitle: (title: Value) => `${title} (copy)`,
  startName: 'Start',
  startCaption: 'The cluster starts.',
  tooManyCommands: (count: Value, limit: Value) =>
    `This run has ${count} commands, and a lesson can have at most ${limit}.`,
  branchEarlier: 'Start a branch earlier in the run, and turn that branch into a lesson.',
});
