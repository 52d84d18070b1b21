import { messages } from '#i18n/messages';

/** The page "MiniKafka versus Kafka". */
export const versus = messages('versus', {
  introduction:
    'MiniKafka is a small teaching model, and some of its rules are the opposite of Kafka’s. Each link runs the same situation in both models and opens at the point where they diverge.',
  failoverHeading: 'Failover and restart',
  producersHeading: 'Producers',
  isrHeading: 'Membership of the ISR',
  watermarkHeading: 'High watermark and failure detection',
  situationColumn: 'Situation',
  miniKafkaColumn: 'MiniKafka',
  kafkaColumn: 'Kafka 4.x',
  commonGround:
    'Both models agree on the essentials. Consumers read only below the high watermark, the ISR decides what is committed, leader epochs order the leaders, and a write that failed may still be in the log.',
  chapterLink: 'Go to the MiniKafka chapter',
});
