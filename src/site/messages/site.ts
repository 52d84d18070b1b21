import { messages, type Value } from '#i18n/messages';

/** The words that the site's pages add to those of the scenarios. */
export const site = messages('site', {
  homeTitle: 'See how Kafka replication works',
  homeDescription:
    'An animated course and simulator for Kafka replication: the ISR, the high watermark, leader epochs and failover.',
  skipToText: 'Skip to the text',
  needsScript: 'The simulator needs JavaScript. The articles can be read without it.',
  bookTitle: 'How Kafka replication works',
  bookLead:
    'Kafka says that your record is saved. These illustrated lessons show what that guarantees, how the brokers keep that guarantee, and when a saved record can still be lost.',
  bookAudience:
    'You need to have used a Kafka client, and nothing more. Every figure is drawn from a simulator that is checked against real Kafka clusters.',
  reference: 'Reference',
  glossaryDescription:
    'Kafka’s replication terms in plain words, from the ISR and the high watermark to leader epochs and fencing.',
  legendDescription: 'What each mark and colour in the figures means.',
  questionsDescription:
    'Common questions about Kafka’s ISR, each with the usual explanation, what Kafka 4 really does, and a scenario that shows it.',
  messageLinkLabel: 'Message:',
  scenarioLinkLabel: 'Scenario:',
  figureHeading: 'How it happens',
  figureOrigin: 'This step is from:',
  miniKafkaTitle: (title: Value) => `${title} (MiniKafka)`,
  lessonOf: (number: Value, count: Value) => `Lesson ${number} of ${count}`,
  onThisPage: 'On this page',
  openInPlayer: 'Open in the player',
  openStepInPlayer: (step: Value) => `Open in the player: ${step}`,
  play: 'Play this step',
  starting: 'Starting…',
  inTodaysKafka: 'In today’s Kafka:',
  pause: 'Pause',
  scrubber: (step: string) => `Position in the step “${step}”`,
  showAnswer: 'Show the answer',
  tryTitle: (question: Value) => `Try it: ${question}`,
  sliderNeedsScript: 'The slider needs JavaScript. The chart shows all of its results.',
  dashedLine: (options: Value) => `Dashed line (${options})`,
  takeaway: 'Takeaway',
  related: 'Go deeper',
  otherPages: 'Other pages',
  previous: 'Previous',
  next: 'Next',
  contents: 'Contents',
  question: 'Make a prediction',
});
