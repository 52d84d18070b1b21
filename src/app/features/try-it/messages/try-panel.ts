import { messages } from '#i18n/messages';

/** The chart of a Try it. */
export const tryPanel = messages('try-panel', {
  chart: (outcome: string) => `Chart for every value of the slider: ${outcome}.`,
  region: (from: string, to: string, name: string) => `From ${from} to ${to}: ${name}.`,
  computing: 'Computing…',
  showAllButton: 'Show all',
});
