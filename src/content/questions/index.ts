import type { QuestionGroup } from './entry';
import { miniKafkaQuestions } from './minikafka';
import { leavingQuestions } from './leaving-the-isr';
import { rejoiningQuestions } from './rejoining-the-isr';
import { monitoringQuestions } from './monitoring';

/** All questions in page order: leaving the ISR, rejoining it, metrics, and how MiniKafka differs. */
export const questionGroups: readonly QuestionGroup[] = [
  ...leavingQuestions,
  ...rejoiningQuestions,
  ...monitoringQuestions,
  ...miniKafkaQuestions,
];
