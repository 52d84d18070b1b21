import { messages, type Value } from '#i18n/messages';

/** The page that ends a part of the course. */
export const recap = messages('recap', {
  summary: (finished: Value, solved: Value, count: Value) =>
    `You have finished ${finished} of ${count} lessons and solved ${solved} of ${count} challenges.`,
  goToLesson: (number: Value) => `Go on to lesson ${number}`,
  lessonsHeading: 'What the lessons teach',
  lessonTitle: (number: Value, title: Value) => `Lesson ${number} · ${title}`,
  new: 'Not started',
  begun: 'Not finished',
  finished: 'Finished',
  challengeSolved: 'Challenge solved',
  challengeNotSolved: 'Challenge not solved',
  predictionsHeading: 'Your predictions',
  noneAnswered: 'You have not answered any of this part’s predictions in this browser.',
  predictionsSummary: (answered: Value, count: Value, right: Value) =>
    `You have answered ${answered} of ${count} predictions, and got ${right} right on the first try.`,
  givenAnswer: 'Your answer',
  rightAnswer: 'Correct answer',
  reviewQuestion: (number: Value) => `Review this question in lesson ${number}`,
});
