import { messages, type Value } from '../../../../i18n/messages';

/** Predictions and exercises. */
export const lesson = messages('lesson', {
  exercise: (number: Value, title: Value) => `Exercise ${number}: ${title}`,
  solvedARunOf: (frame: Value) => `✓ Solved: a run of yours shows it at frame ${frame}.`,
  showIt: 'Show it',
  aHint: 'A hint',
  referenceAnswer: 'Reference answer',
  openItsScenario: 'Open its scenario',
  right: 'Right.',
  notSo: 'Not so.',
  theModelSays: (label: Value) => `The model says ${label}.`,
  itWouldBeSo: (because: Value, value: Value) => `Your answer would hold if ${because}${value}`,
  oftenBelieved: 'Often believed:',
  inKafka: 'In Kafka 4.4:',
  seeItHappen: 'See it happen',
  askAgain: 'Ask again',
  predictionRegion: 'Predict before you go on',
  predictLead: 'Predict:',
  solvedBadge: '✓ solved',
  hintAndAnswer: 'Hint and answer',
  finishExercise: 'Done',
  leaveExercise: 'Leave the exercise',
});
