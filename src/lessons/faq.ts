import type { QuestionGroup } from './faq-entry';
import { chapter } from './faq/chapter';
import { leaving } from './faq/leaving';
import { returning } from './faq/returning';
import { watching } from './faq/watching';

/** All questions: the walk of a follower out of the ISR and back, then MiniKafka beside Kafka. */
export const questionGroups: readonly QuestionGroup[] = [
  ...leaving,
  ...returning,
  ...watching,
  ...chapter,
];
