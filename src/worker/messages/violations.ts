import { messages } from '#i18n/messages';

/** What a violated invariant means for the run. */
export const violations = messages('violations', {
  noReason: 'The run does not show what made this possible.',
  followsGap: 'By this point, one of Kafka’s known gaps has violated another invariant too.',
  lost: (count: number) =>
    count === 1
      ? 'An acknowledged record has been lost.'
      : `${count} acknowledged records have been lost.`,
  mayBeLost: 'Acknowledged records may be lost.',
  noneLost: 'No acknowledged record has been lost so far.',
});
