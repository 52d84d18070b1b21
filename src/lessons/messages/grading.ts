import { messages } from '#i18n/messages';

/** Labels for the answer choices that are not numbers, sets or error names. */
export const grading = messages('grading', {
  nothing: 'nothing',
  noLeader: 'no leader',
  noError: 'no error',
  noAnswerYet: 'no response yet',
  waiting: 'still waiting',
  done: 'done',
  pending: 'pending',
  acknowledged: 'acknowledged',
  refused: 'rejected',
  fenced: 'fenced',
  unknown: 'outcome unknown',
  unanswered: 'no response',
  lost: 'lost',
});
