import { messages, type Value } from '#i18n/messages';

/** What disagrees between a user's lesson and its run. */
export const lessonProblems = messages('lesson-problems', {
  noRightChoice: (question: Value, answer: Value) =>
    `The question “${question}” has no right choice, so it is skipped. The model’s answer is ${answer}.`,
  questionAboutMissingStep: (question: Value, label: Value) =>
    `The question “${question}” is about the step “${label}”, which no longer exists, so it is skipped.`,
  questionAboutMissingPartition: (question: Value, partition: Value) =>
    `The question “${question}” is about the partition ${partition}, which the run does not have, so it is skipped.`,
  goalAboutMissingPartition: (partition: Value) =>
    `The challenge’s goal is about the partition ${partition}, which the run does not have, so it cannot be solved.`,
  checkOfMissingStep: (label: Value) =>
    `An expectation refers to the step “${label}”, which no longer exists.`,
  checkFails: (step: Value, field: Value, got: Value, expected: Value) =>
    `After the step “${step}”, ${field} is ${got}, but the lesson expects ${expected}.`,
  unplacedStep: (step: Value) => `The step “${step}” is skipped, because its command was removed.`,
  opensAtMissingStep: (label: Value) =>
    `Links to the lesson open at the step “${label}”, which no longer exists.`,
  challengeAtMissingStep: (label: Value) =>
    `The challenge starts at the step “${label}”, which no longer exists, so it is skipped.`,
  undeclaredViolation: (invariant: Value, label: Value) =>
    `The run violates the invariant ${invariant} by the step “${label}”, and the lesson does not expect that.`,
  absentViolation: (invariant: Value, label: Value) =>
    `The lesson expects the first violation of the invariant ${invariant} at the step “${label}”, but it does not happen there.`,
  wrongSolution:
    'The challenge’s solution does not reach its goal, or the goal needs no move. Choose the goal again.',
});
