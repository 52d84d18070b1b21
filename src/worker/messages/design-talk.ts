import { messages, type Value } from '#i18n/messages';

/** The sandbox and the talk that are made from a design in the essay. */
export const designTalk = messages('design-talk', {
  sandboxTitle: 'Sandbox, my design',
  title: (day: Value) => `My design: ${day}`,
  choicesHeading: 'A replication design in seven choices',
  choicesNote: 'Ask the audience which failures this design will survive.',
  outcomesHeading: (count: Value, total: Value) =>
    `The design survives ${count} of ${total} bad days`,
  outcomesNote: 'The simulator computed each outcome, and the link opens this design.',
  morningName: 'Before',
  morning: 'The shop has saved three orders. The shop is the producer, and each order is a record.',
  writingHeading: 'How an order is saved',
  recoveryHeading: 'How the cluster recovers',
  daysHeading: 'How the design does on each day',
  row: (name: Value, value: Value) => `${name}: ${value}`,
  outcomeName: 'Outcome',
  earlier: (events: Value) => `Before that: ${events}`,
});
