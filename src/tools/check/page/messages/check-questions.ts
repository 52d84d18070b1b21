import { messages, type Value } from '#i18n/messages';

/** What a pasted text leaves open. */
export const checkQuestions = messages('check-questions', {
  acksQuestion: 'Which acks does your producer use?',
  replicasQuestion: 'How many replicas does your topic have?',
  minIsrQuestion: 'Which min.insync.replicas is in force for your topic?',
  uncleanQuestion: 'Is unclean leader election on for your topic?',
  kafkaQuestion: 'Which Kafka version do your brokers run?',
  elrQuestion: 'Are Eligible Leader Replicas (ELR) on?',
  zonesQuestion: 'How many zones are your brokers in?',
  controllersQuestion: 'Do the controllers have their own nodes, or run on the brokers?',
  idempotenceQuestion: 'Is your producer idempotent?',
  notShown: 'The text that you pasted did not settle this.',
  otherValues: 'For another value, use the list above.',
  answerBeforeSharing:
    'Answer before you share this page: its link shows the assumed values as certain.',
  findOut: 'To find out:',
  skip: (count: Value) => `Next question (${count} more)`,
  topicChecked: 'Topic',
  producerChecked: 'Producer',
  leastSafe: (name: Value, count: Value) => `${name} (the least safe of ${count})`,
  skippedKeys: (count: Value) => `Skipped keys (${count})`,
});
