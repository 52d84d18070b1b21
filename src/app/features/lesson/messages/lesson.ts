import { messages, type Value } from '../../../../i18n/messages';

/** Predictions and exercises. */
export const lesson = messages('lesson', {
  exerciseTitle: (number: Value, title: Value) => `Exercise ${number}: ${title}`,
  solvedAtFrame: (frame: Value) =>
    `✓ You solved this exercise at frame ${frame} of one of your runs.`,
  showSolutionButton: 'Show my solution',
  hintHeading: 'Hint',
  referenceAnswer: 'Reference answer',
  openScenarioButton: 'Open the scenario',
  correct: 'Correct.',
  incorrect: 'Not quite.',
  correctAnswer: (answer: Value) => `The answer is: ${answer}.`,
  assumes: (assumption: Value) => `Your answer assumes that ${assumption}.`,
  misconceptionLead: 'Common misconception:',
  correctionLead: 'In Kafka 4.4:',
  showOutcomeButton: 'See it happen',
  answerAgainButton: 'Answer again',
  predictionRegion: 'Predict before you go on',
  predictLead: 'Predict:',
  solvedBadge: '✓ Solved',
  hintAndAnswer: 'Hint and answer',
  finishExercise: 'Done',
  leaveExercise: 'Leave the exercise',
});
