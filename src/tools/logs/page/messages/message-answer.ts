import { messages, type Value } from '#i18n/messages';

/** The labels in the answer to a known message. */
export const messageAnswer = messages('message-answer', {
  partitionLabel: 'Partition',
  meaningLabel: 'What it means',
  harmlessLabel: 'Is it harmless?',
  harmlessYes: 'Yes.',
  harmlessNo: 'No.',
  harmlessWhen: 'It depends.',
  checkLabel: 'Check first',
  methodLabel: 'Find the cause',
  methodLink: 'From an alert to its cause',
  sourceLabel: 'Source',
  sourceLink: (file: Value, version: Value) => `${file} in Kafka ${version}`,
  scenarioLabel: 'Scenario',
  scenarioLink: 'See how it happens',
});
