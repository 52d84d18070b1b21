import { messages, type Value } from '#i18n/messages';

/** Why a lesson file cannot be opened. */
export const lessonFile = messages('lesson-file', {
  untitled: 'Untitled lesson',
  notALesson: 'a lesson must be an object, as in a lesson file',
  repeatedLabel: (label: Value) =>
    `an earlier step also has the label “${label}”. Give each step its own label`,
  repeatedChoice: 'an earlier choice has the same answer. Remove one of them',
  unknownBroker: (broker: Value, brokers: Value) =>
    `the cluster has no broker ${broker}. Its brokers are ${brokers}`,
  metricOfOtherModel: (metric: Value) =>
    `this model does not report the metric ${metric}. Remove it from the subject`,
  waitInSolution: 'the clock runs by itself after each move of a solution, so remove this command',
});
