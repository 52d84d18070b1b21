import t from '#texts/model-differences';

/** The points on which MiniKafka and Kafka differ, in the order of their page. */
export const MODEL_DIFFERENCES = {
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

export type ModelDifference = (typeof MODEL_DIFFERENCES)[keyof typeof MODEL_DIFFERENCES][number];

/** A difference as it is named in URLs: `capturedSet` is `captured-set`. */
export function differenceId(difference: ModelDifference): string {
  return difference.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

export function differenceTexts(difference: ModelDifference): {
  title: string;
  miniKafka: string;
  kafka: string;
} {
  return {
    title: t()[`${difference}Title`],
    miniKafka: t()[`${difference}InMiniKafka`],
    kafka: t()[`${difference}InKafka`],
  };
}
