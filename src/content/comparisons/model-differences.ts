import { modelDifferences as t } from './messages/model-differences';

/** The topics on which MiniKafka and Kafka differ, in the order of their page. */
export const MODEL_TOPICS = {
  failover: ['promotion', 'divergentTail', 'restart', 'election', 'staleLeader', 'returningBroker'],
  producers: [
    'capturedSet',
    'belowMinimum',
    'retry',
    'timeout',
    'minimumAboveReplicas',
    'firstSequence',
    'noAcks',
  ],
  isr: ['lagByOffsets', 'lagCheck', 'joining', 'isrChange', 'fetching'],
  watermark: ['watermarkBelowMinimum', 'watermarkCopies', 'controller'],
} as const;

export type ModelTopic = (typeof MODEL_TOPICS)[keyof typeof MODEL_TOPICS][number];

/** A topic as it is named in URLs: `capturedSet` is `captured-set`. */
export function topicId(topic: ModelTopic): string {
  return topic.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

export function topicTexts(topic: ModelTopic): { title: string; miniKafka: string; kafka: string } {
  return {
    title: t()[`${topic}Title`],
    miniKafka: t()[`${topic}InMiniKafka`],
    kafka: t()[`${topic}InKafka`],
  };
}
