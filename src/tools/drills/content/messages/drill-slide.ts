import { messages, type Value } from '#i18n/messages';

/** The slide with which a talk ends on a drill. */
export const drillSlide = messages('drill-slide', {
  drillHeading: 'Your turn: you are on call',
  drillTask: 'Scan the code. What is wrong, and on which broker?',
  drillAlert: (metric: Value) => `ALERT: ${metric} > 0`,
  drillNote: (minutes: Value) =>
    `Give people ${minutes} minutes in pairs, and then take a vote. Without phones, click the link and solve it together.`,
  drillAnswer: (clue: Value) => `Answer: ${clue}`,
  drillCommands: (commands: Value) => `The fix in the terminal: ${commands}`,
});
