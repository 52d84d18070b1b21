import { messages, type Value } from '#i18n/messages';

/** The sentence around a choice's `ifOnly`, and labels for the choices that are not numbers, sets or error names. */
export const grading = messages('grading', {
  assumes: (assumption: Value) => `Your guess assumes that ${assumption}.`,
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
